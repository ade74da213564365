// What an author has added to their copy of the course must keep passing `author check` after an
// upgrade. A rule that an earlier release didn't have is therefore only a warning for it.
import { finalProject, primerId, realApiserverLessonId } from './course-ids.ts';
import { coursePath } from './course-path.ts';
import { type AuthorError, AuthorWarning } from './validate-content.ts';

/** The course's own lessons that no milestone lists. */
const unlistedLessons = [
  primerId,
  finalProject.lesson,
  'kubelet/follow-a-pod',
  realApiserverLessonId,
];

/** An exercise, which names its lesson, or a lesson. The two may have the same id. */
interface Content {
  readonly id: string;
  readonly lesson?: string;
}

/** Returns whether a lesson or exercise is one of the course's own. */
export function isBuiltIn({ id, lesson }: Content): boolean {
  const milestones = [...coursePath.core, ...coursePath.later];
  return lesson
    ? milestones.some(({ exercises }) => exercises.includes(id))
    : milestones.some(({ lessons }) => lessons.includes(id)) || unlistedLessons.includes(id);
}

/** Turns errors into warnings, unless the lesson or exercise is one of the course's own. */
export function warnIfCustom(content: Content, errors: AuthorError[]): AuthorError[] {
  return isBuiltIn(content) ? errors : errors.map(toWarning);
}

export function toWarning({ file, field, problem, fix }: AuthorError): AuthorWarning {
  return new AuthorWarning(file, field, problem, fix);
}
