import { existsSync, realpathSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import type { Workspace } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { closestId, listMatchingIds } from '../../text/index.ts';
import { joinSentences, t } from '../../text/messages.ts';

/**
 * Finds an exercise by id, by its bare name if that's unique, or by the path of its file. Throws a
 * UsageError that suggests the closest match. A command that uses the learner's file must pass the
 * `workspace`, so that a path to another copy is rejected.
 */
export function findExercise(
  catalog: readonly Exercise[],
  id: string,
  workspace?: Workspace,
): Exercise {
  const query = id.replace(/\.ts$/, '');
  const ids = catalog.map((exercise) => exercise.id);
  const named = listMatchingIds(query, ids);
  const match =
    named.length === 1
      ? catalog[ids.indexOf(named[0]!)]
      : findByPath(catalog, `${query}.ts`, workspace);
  if (match) return match;
  const closest = closestId(query, ids);
  const suggestion = closest === undefined ? '' : t('Did you mean {closest}?', { closest });
  throw new UsageError(
    t('There\'s no exercise named "{id}".', { id }),
    joinSentences([suggestion, t('Run "npx course list" to see the exercises.')]),
  );
}

function findByPath(
  catalog: readonly Exercise[],
  path: string,
  workspace?: Workspace,
): Exercise | undefined {
  const absolute = resolve(path);
  const exercise = catalog.find(({ id }) => absolute.endsWith(join(sep, `${id}.ts`)));
  if (!exercise || !workspace) return exercise;
  const root = absolute.slice(0, -exercise.file.length);
  if (existsSync(root) && realpathSync(root) === realpathSync(workspace.dir)) return exercise;
  throw new UsageError(
    t("{path} isn't the file for {id} in the workspace {dir}.", {
      path,
      id: exercise.id,
      dir: workspace.dir,
    }),
    t("Specify {id} to use this workspace's file, or choose another one with --workspace DIR.", {
      id: exercise.id,
    }),
  );
}
