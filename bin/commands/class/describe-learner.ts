import {
  type CourseClass,
  findLearnerRow,
  formatLearnerName,
  formatLearners,
  type GradebookRow,
  type Recipients,
} from '../../../classroom/index.ts';

/** Returns a student's full name and id, so that the teacher can see whom a command chose. */
export async function describeLearner(course: CourseClass, learner: string): Promise<string> {
  return formatLearnerName((await findLearnerRow(course, learner)).learner);
}

/** Returns a line that names the teammates whom a change leaves alone, if there are any. */
export function describeUnaffected(
  { others }: Recipients,
  advice: string = 'To include them, add --team.',
): string {
  if (others.length === 0) return '';
  return `The rest of the team isn't affected: ${formatLearners(others)}.\n${advice && `${advice}\n`}`;
}

/** Quotes the values that a change for a team replaces. */
export function describeReplaced(
  recipients: readonly GradebookRow[],
  oldValues: readonly (string | undefined)[],
  newValue: string | null | undefined,
): string {
  const lines = recipients.map(({ learner }, index) =>
    oldValues[index] && oldValues[index] !== newValue
      ? `For ${formatLearnerName(learner)}, this replaces: ${oldValues[index]}\n`
      : '',
  );
  return lines.join('');
}
