import { type CourseClass, formatLearnerName, type Gradebook } from '../../../classroom/index.ts';
import { printSection } from './print-findings.ts';

const maxLines = 8;

/**
 * Lists the learners who lose a whole exercise to one small mistake, such as a missing brace. The
 * zero is a valid grade, so it doesn't block anything.
 */
export async function printUnrunnableSubmissions(
  course: CourseClass,
  grades: Gradebook,
): Promise<void> {
  // A zero for the whole assignment is already listed under the penalties, with the same cause.
  const zeros = grades.rows.filter(({ total, undecided }) => total === 0 && undecided === 0);
  const lines = (await course.listRunFailures(grades))
    .filter(
      ({ isResolved, learner }) =>
        !isResolved && !zeros.some((row) => row.learner.id === learner.id),
    )
    .map(({ learner, exercise, cause }) => `${formatLearnerName(learner)}, ${exercise}: ${cause}`);
  printSection(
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
