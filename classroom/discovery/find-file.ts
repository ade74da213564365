import { kindOfFile } from '../intake/entry.ts';
import { bareName } from '../intake/find-work/bare-name.ts';
import type { ReadAttempt } from './arrival.ts';

/** An exercise in an attempt: its file, or whether something is there that may be it. */
export type FileOrNot =
  | { readonly file: string }
  | { readonly missing: 'not-submitted' | 'not-gradable' };

/**
 * Looks for the exercises that count in an attempt. What was handed in but not understood is never taken for nothing: a document
 * can be a missing exercise, unless more exercises are missing than there are documents.
 */
export function findFiles(
  attempt: ReadAttempt,
  exercises: readonly string[],
): ReadonlyMap<string, FileOrNot> {
  const { work, found, elsewhere } = attempt;
  const missing = exercises.filter((id) => !found.files.has(id) || elsewhere.has(id));
  const mayBeAny =
    work.problem !== null ||
    found.others.length > 0 ||
    work.leftOut.some((name) => kindOfFile(name) !== 'typescript') ||
    (listOthers(attempt).length > 0 && listOthers(attempt).length >= missing.length) ||
    (work.files.size === 0 && work.others.length > 0);
  const mayBe = (id: string) =>
    [found.unclear, found.unfit, elsewhere].some((doubts) => doubts.has(id)) ||
    [...work.leftOut, ...work.others, ...work.notes].some((name) => isNamedFor(name, id));
  const find = (id: string): FileOrNot => {
    if (!missing.includes(id)) return { file: found.files.get(id)! };
    return { missing: mayBeAny || mayBe(id) ? 'not-gradable' : 'not-submitted' };
  };
  return new Map(exercises.map((id) => [id, find(id)]));
}

/** Files that nobody can grade, each of which can be an exercise. */
export function listOthers({ work }: ReadAttempt): string[] {
  return [...work.others, ...work.leftOut.filter((name) => kindOfFile(name) === 'typescript')];
}

/** Whether a file has the name of an exercise, whatever its ending is: `lease.txt`. */
export function isNamedFor(file: string, exercise: string): boolean {
  return bareName(file.replace(/(?<=.)\.\w+$/, '')) === bareName(exercise);
}

/**
 * Whether somebody handed in something, but nothing that counts: another exercise, or only notes. That is not the same as nothing.
 */
export function missesAll(attempts: readonly ReadAttempt[], exercises: readonly string[]): boolean {
  const hasSomething = attempts.some(({ work }) => work.files.size + work.notes.length > 0);
  return (
    hasSomething &&
    attempts.every((attempt) =>
      [...findFiles(attempt, exercises).values()].every(
        (found) => 'missing' in found && found.missing === 'not-submitted',
      ),
    )
  );
}
