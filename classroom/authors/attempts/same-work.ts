import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { openSourceTree } from '../../../grader/index.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { hasStarted } from '../../uploads/unpacking/exercise-files/match-exercise-files.ts';
import type { LoadedAttempt, UploadFiles } from './class-submissions.ts';

type Version = Pick<UploadFiles, 'contents' | 'matches' | 'trees'>;

/**
 * Returns whether `newer` has no new work on an exercise, counting the files that it imports. That's
 * also the case if neither has the exercise.
 */
async function hasSameWork(older: Version, newer: Version, exercise: Exercise): Promise<boolean> {
  const [before, after] = [older, newer].map(({ matches }) => matches.hashes.get(exercise.id));
  if (before === after || !before || !after) return before === after;
  const read = ({ trees, contents, matches }: Version) =>
    openSourceTree(join(trees, contents.tree)).readSolution(matches.files.get(exercise.id)!, {
      runtimeOnly: true,
    });
  // Most classes never need the parser.
  const { isSameSolution } = await import(
    '../../uploads/unpacking/exercise-files/same-solution.ts'
  );
  return isSameSolution(read(older), read(newer), exercise);
}

/** Compares two versions in each exercise that either of them has started. */
export async function compareWork(
  older: Version,
  newer: Version,
  exercises: readonly Exercise[],
): Promise<boolean[]> {
  const results: boolean[] = [];
  for (const exercise of exercises) {
    const started = [older, newer].filter((one) => hasStarted(one.matches, exercise.id));
    if (started.length > 0)
      results.push(started.length === 2 && (await hasSameWork(older, newer, exercise)));
  }
  return results;
}

/** Sets `unchangedSince` on a student's numbered attempts. */
export async function findUnchangedWork(
  attempts: readonly LoadedAttempt[],
  { exercises }: Assignment,
): Promise<LoadedAttempt[]> {
  const compared: LoadedAttempt[] = [];
  for (const attempt of attempts) {
    const unchangedSince: Record<string, number> = {};
    for (const { exercise } of exercises) {
      const same = await findSame(attempt, compared, exercise);
      if (same) unchangedSince[exercise.id] = same.unchangedSince?.[exercise.id] ?? same.number!;
    }
    compared.push({ ...attempt, unchangedSince });
  }
  return compared;
}

/** An upload withdraws the one before it, whereas a repository still has all of its commits. */
async function findSame(
  attempt: LoadedAttempt,
  earlier: readonly LoadedAttempt[],
  exercise: Exercise,
): Promise<LoadedAttempt | undefined> {
  if (!attempt.matches.files.has(exercise.id)) return undefined;
  const candidates = earlier
    .filter(({ matches }) => matches.files.has(exercise.id))
    .filter(
      (one, _, all) =>
        one === all.at(-1) || (one.evidence.found?.commit && one.name === attempt.name),
    );
  for (const one of candidates) {
    if (await hasSameWork(one, attempt, exercise)) return one;
  }
  return undefined;
}
