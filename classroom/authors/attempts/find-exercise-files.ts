import { getFileKind } from '../../uploads/unpacking/entry.ts';
import { normalizeFileName } from '../../uploads/unpacking/exercise-files/normalize-file-name.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

/**
 * An exercise's file in an attempt. If there is none, `not-gradable` means that something else in
 * the attempt might be the exercise.
 */
export type ExerciseFileResult =
  { readonly file: string } | { readonly missing: 'not-submitted' | 'not-gradable' };

/**
 * Looks up the assignment's exercises in an attempt. Unrecognized content never counts as "not
 * submitted": a document might be a missing exercise, unless more exercises are missing than there
 * are documents.
 */
export function findExerciseFiles(
  attempt: LoadedAttempt,
  exercises: readonly string[],
): ReadonlyMap<string, ExerciseFileResult> {
  const { contents, matches, otherBranches } = attempt;
  const missing = exercises.filter((id) => !matches.files.has(id) || otherBranches.has(id));
  const mayContainAny =
    contents.problem !== null ||
    matches.unrecognized.length > 0 ||
    contents.skippedFiles.some((name) => getFileKind(name) !== 'typescript') ||
    (listUngradableFiles(attempt).length > 0 &&
      listUngradableFiles(attempt).length >= missing.length) ||
    (contents.files.size === 0 && contents.ungradable.length > 0);
  const mayContain = (id: string) =>
    [matches.ambiguous, matches.invalid, otherBranches].some((uncertain) => uncertain.has(id)) ||
    [...contents.skippedFiles, ...contents.ungradable, ...contents.notes].some((name) =>
      isNamedAfter(name, id),
    );
  const find = (id: string): ExerciseFileResult => {
    if (!missing.includes(id)) return { file: matches.files.get(id)! };
    return { missing: mayContainAny || mayContain(id) ? 'not-gradable' : 'not-submitted' };
  };
  return new Map(exercises.map((id) => [id, find(id)]));
}

/** Lists the files that can't be graded but might be an exercise. */
export function listUngradableFiles({ contents }: LoadedAttempt): string[] {
  return [
    ...contents.ungradable,
    ...contents.skippedFiles.filter((name) => getFileKind(name) === 'typescript'),
  ];
}

/** Returns whether a file is named after an exercise, ignoring its extension: `lease.txt`. */
export function isNamedAfter(file: string, exercise: string): boolean {
  return normalizeFileName(file.replace(/(?<=.)\.\w+$/, '')) === normalizeFileName(exercise);
}

/**
 * Returns whether a student submitted something, but none of the assignment's exercises: only
 * another exercise, for example, or only notes.
 */
export function hasOnlyUnrelatedFiles(
  attempts: readonly LoadedAttempt[],
  exercises: readonly string[],
): boolean {
  const hasSomething = attempts.some(
    ({ contents }) => contents.files.size + contents.notes.length > 0,
  );
  return (
    hasSomething &&
    exercises.length > 0 &&
    attempts.every((attempt) =>
      [...findExerciseFiles(attempt, exercises).values()].every(
        (result) => 'missing' in result && result.missing === 'not-submitted',
      ),
    )
  );
}

/** Returns whether a student submitted stubs and nothing else, as in a new clone of the starter. */
export function hasOnlyStubs(
  attempts: readonly LoadedAttempt[],
  exercises: readonly string[],
): boolean {
  const hasStub = attempts.some(({ matches }) => exercises.some((id) => matches.untouched.has(id)));
  return hasStub && attempts.every((one) => listStartedExercises(one, exercises).length === 0);
}

/** Returns whether a student submitted anything but an untouched starter. */
export function hasStartedWork(
  { attempts }: LearnerSubmissions,
  exercises: readonly string[],
): boolean {
  return attempts.length > 0 && !hasOnlyStubs(attempts, exercises);
}

/** Lists the exercises for which an attempt has more than the stub, or might have. */
export function listStartedExercises(
  attempt: LoadedAttempt,
  exercises: readonly string[],
): string[] {
  return [...findExerciseFiles(attempt, exercises)].flatMap(([id, result]) => {
    const isStarted =
      'file' in result ? !attempt.matches.untouched.has(id) : result.missing === 'not-gradable';
    return isStarted ? id : [];
  });
}

/**
 * Returns a key for comparing an exercise's content across attempts, or null if the attempt has no
 * work on it.
 */
export function getContentKey(
  attempt: LoadedAttempt,
  id: string,
  exercises: readonly string[],
): string | null {
  const result = findExerciseFiles(attempt, exercises).get(id)!;
  if ('file' in result)
    return attempt.matches.untouched.has(id) ? null : attempt.matches.hashes.get(id)!;
  return result.missing === 'not-gradable' ? 'unreadable' : null;
}
