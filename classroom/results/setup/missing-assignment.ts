// Without an assignment, a class is graded on the whole course, which is rarely what a teacher
// wants. Archives name their assignment, but students can edit them, so they never choose one.
import { escapeControlChars } from '../../../text/index.ts';
import { pluralize } from '../../../text/words.ts';
import { hasAttempts, type LearnerSubmissions } from '../../authors/attempts/class-submissions.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';

const wholeCourseAdvice = 'To grade the whole course, pass an assignment file that contains {}.';
const maxTitleLength = 60;

/** Throws ClassInputError if most of the submissions were packed for an assignment. */
export function assertNoAssignmentNamed(learners: readonly LearnerSubmissions[]): void {
  // A team's members share their attempts, which count once.
  const byPath = new Map(learners.filter(hasAttempts).map((one) => [one.attempts[0]!.path, one]));
  const titles = [...byPath.values()].flatMap((learner) => listTitles(learner).slice(-1));
  if (titles.length * 2 <= byPath.size) return;
  const example = escapeControlChars(JSON.stringify(titles[0]!.slice(0, maxTitleLength)));
  throw new ClassInputError(
    `There is no --assignment, but students packed their work for one, such as ${example} (${titles.length} of ${pluralize(byPath.size, 'submission')}). Nothing was graded.`,
    `Add --assignment FILE, with your own copy of the file that you gave them. ${wholeCourseAdvice}`,
  );
}

function listTitles({ attempts }: LearnerSubmissions): string[] {
  return attempts.flatMap(({ contents }) => [...contents.titlesByFolder.values()]);
}

/** Returns the warning for a class that's graded without an assignment. */
export function describeMissingAssignment({ exercises }: Assignment): string {
  return `This class has no assignment, so all ${exercises.length} exercises count, with no deadline. To grade one week instead, add \`--assignment FILE --replace\`. ${wholeCourseAdvice}`;
}
