import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import type { ReadClassOptions } from '../../authors/read-class/read-class.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import { checkSuites } from '../../inputs/assignment/check-suites.ts';
import { tolerate } from '../../inputs/common/file-errors.ts';
import type { ClassStore } from '../../store/class-store.ts';
import { olderClassError } from '../../store/migration/unsaved-setup.ts';
import { parseAssignmentFile } from './choose-assignment.ts';
import { readSavedAssignment } from './file-encoding.ts';
import { readWeekInputs } from './graded-inputs.ts';
import { markRepeatedCells } from './repeated-cells.ts';
import { readCurrentRoster, readSavedRoster } from './saved-roster.ts';
import { findGradedFolder } from './submissions.ts';

/**
 * Returns the inputs of a class's last run from its own copies, whatever has happened to the
 * teacher's files since. A colleague's `copy` may have remarks that this class left out. Throws
 * ClassInputError.
 */
export async function readSavedInputs(
  { store: { data }, out }: { readonly store: ClassStore; readonly out: string },
  catalog: readonly Exercise[],
  copy?: { readonly store: ClassStore },
): Promise<ReadClassOptions> {
  const inputs = await readWeekInputs(data, out);
  if (!inputs) throw olderClassError(out);
  const { setup, rules } = inputs;
  const parsed = parseAssignmentFile(readSavedAssignment(inputs), catalog, rules);
  // If the assignment is the whole course, the course may have grown.
  const exercises = parsed.exercises.filter(({ exercise }) =>
    rules.exercises.some(({ id }) => id === exercise.id),
  );
  const assignment = { ...parsed, exercises };
  await checkSuites(assignment, catalog);
  const answers = new Answers(setup.answers);
  const versions = await readCurrentRoster(inputs);
  const theirs = copy && (await readWeekInputs(copy.store.data));
  if (theirs?.setup.roster) versions.push(...(await readSavedRoster(theirs, undefined, [])));
  const dir = findGradedFolder(setup);
  // An unreadable folder must stop the command before it adds anything.
  await readdir(dir).catch((error) => tolerate('missing', error));
  const week = { out, createdMs: inputs.createdMs, assignment, answers };
  return {
    dir,
    excludedPaths: [out, setup.roster?.path ?? out, setup.assignment?.path ?? out],
    roster:
      setup.roster &&
      (await markRepeatedCells(await readSavedRoster(inputs, answers, versions), {
        ...week,
        rosterPath: setup.roster.path,
      })),
    groups: await data.facts.get('groups'),
    trees: join(out, 'submissions'),
    assignment,
    answers,
    catalog,
  };
}
