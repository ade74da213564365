import type { CourseClass, Gradebook } from '../../../classroom/index.ts';
import { tell } from './tell-findings.ts';

const maxLines = 8;

/** Names the learners who lose a whole exercise to one slip, such as a missing brace. That is a grade, so it holds nothing up. */
export async function tellStopped(course: CourseClass, grades: Gradebook): Promise<void> {
  // A zero for the whole assignment is among the penalties, with the same cause.
  const zeros = grades.rows.filter(({ total, undecided }) => total === 0 && undecided === 0);
  const lines = (await course.listStopped(grades))
    .filter(
      ({ isResolved, learner }) =>
        !isResolved && !zeros.some((row) => row.learner.id === learner.id),
    )
    .map(
      ({ learner: { id, name }, exercise, cause }) =>
        `${name === id ? id : `${name} (${id})`}, ${exercise}: ${cause}`,
    );
  tell(
    "No points because the tests couldn't run",
    lines.length > maxLines
      ? [
          ...lines.slice(0, maxLines),
          `and ${lines.length - maxLines} more, listed in the class report`,
        ]
      : lines,
    'These count as 0. To award points manually, use `class mark` or `class override`.',
  );
}
