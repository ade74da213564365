import type { CourseClass, Gradebook } from '../../../grader/index.ts';
import { tell } from './tell-findings.ts';

/** Names the learners who lose a whole exercise to one slip, such as a missing brace. That is a grade, so it holds nothing up. */
export async function tellStopped(course: CourseClass, grades: Gradebook): Promise<void> {
  const lines = (await course.listStopped(grades))
    .filter(({ isSettled }) => !isSettled)
    .map(
      ({ learner: { id, name }, exercise, cause }) =>
        `${name === id ? id : `${name} (${id})`}, ${exercise}: ${cause}`,
    );
  tell(
    'No points, because the tests could not run',
    lines,
    'These count as 0. To give points by hand, use `class mark` or `class override`.',
  );
}
