import type { Exercise } from '../../../exercises/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { defaultTitle } from '../../inputs/assignment/assignment.ts';
import type { LoadedAttempt } from './class-submissions.ts';

/**
 * Says which assignment `hand-in` packed a student's work for, if that's why exercises are missing.
 * A new title alone proves nothing, because the teacher may have renamed the assignment. The text is
 * for both the teacher and the student.
 */
export function describeOtherAssignment(
  attempts: readonly LoadedAttempt[],
  title: string,
  exercises: readonly Pick<Exercise, 'id' | 'file'>[],
): string[] {
  const missing = exercises.filter(({ id }) => !attempts.some((one) => one.matches.files.has(id)));
  const notes = attempts.flatMap(({ contents: { titlesByFolder, scoresByFolder } }) =>
    Array.from(titlesByFolder, ([folder, name]) => ({ name, files: scoresByFolder.get(folder)! })),
  );
  // A class without an assignment has no title, and includes every archive's exercises.
  const isIncluded = ({ files }: (typeof notes)[number]): boolean =>
    [...files.keys()].every((path) => exercises.some(({ file }) => file === path));
  if (title === defaultTitle && notes.every(isIncluded)) return [];
  const isOther = ({ name, files }: (typeof notes)[number]): boolean =>
    name === title
      ? !exercises.some(({ file }) => files.has(file))
      : missing.some(({ file }) => !files.has(file));
  if (missing.length === 0 || notes.length === 0 || !notes.every(isOther)) return [];
  const { name } = notes.at(-1)!;
  const which = name === title ? `also called "${name}"` : `"${name}", not for "${title}"`;
  return [escapeControlChars(`The archive was made for another assignment, ${which}.`)];
}
