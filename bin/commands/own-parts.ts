import { type Exercise, storyId } from '../../exercises/index.ts';
import { courseVersion, listSimulationParts } from '../../grader/index.ts';
import { findWorkspace, isPassing, tryFindWorkspace } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { findExercise } from '../../presenter/index.ts';
import { joinItems, msg, t } from '../../text/messages.ts';
import { readWorkspaceProgress } from '../status.ts';

/** The flags that choose which parts use the learner's code instead of the reference solutions. */
export interface OwnPartsOptions {
  readonly with?: readonly string[];
  readonly references?: boolean;
  readonly workspace?: string;
}

/**
 * The ids of the exercises that use the learner's own files, and the workspace directory that
 * contains them.
 */
export interface OwnParts {
  readonly own: readonly string[];
  readonly root: string | null;
}

/**
 * The target for `chooseOwnParts` when starting the live cluster, which has the same parts as the
 * story.
 */
export const clusterTarget = { id: storyId, label: msg('target::the cluster') };

/**
 * Returns the exercises named by `--with`, or by default those that pass. Throws UsageError.
 */
export async function chooseOwnParts(
  target: { readonly id: string; readonly label: string },
  catalog: readonly Exercise[],
  { with: requested, references, workspace }: OwnPartsOptions,
): Promise<OwnParts> {
  const parts = listSimulationParts(target.id);
  const search = { from: process.cwd(), flag: workspace, courseVersion };
  if (references && requested)
    throw new UsageError(
      t("You can't combine --references with --with."),
      t('Use one or the other.'),
    );
  if (references) return { own: [], root: null };
  const existingWorkspace = tryFindWorkspace(search);
  if (requested) {
    const own = requested.map(
      (name) => findExercise(catalog, name, existingWorkspace ?? undefined).id,
    );
    const unusedId = own.find((id) => !parts.includes(id));
    if (unusedId !== undefined)
      throw new UsageError(
        t("{id} isn't used in {target}.", { id: unusedId, target: t(target.label) }),
        t('Choose from: {parts}.', { parts: joinItems(parts) }),
      );
    return { own: [...new Set(own)], root: findWorkspace(search).dir };
  }
  const exercises = catalog.filter(({ id }) => parts.includes(id));
  const progress = await readWorkspaceProgress(existingWorkspace, exercises);
  const own = parts.filter((id) => isPassing(progress, id));
  return { own, root: existingWorkspace?.dir ?? null };
}
