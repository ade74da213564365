import type { Answers } from '../../inputs/assignment/answers.ts';
import { getTimestamp } from '../../uploads/times/time-evidence.ts';
import type { LoadedAttempt } from './class-submissions.ts';
import { formatAttempt } from './format-learner.ts';
import { compareNumbers, isDefinitelyNewer } from './upload-order.ts';

/**
 * The question about names like `ann_9.ts` and `ann_10.ts`, where the number could count uploads,
 * but also tasks or weeks.
 */
export const numberedNamesQuestion = {
  subject: 'numbers in names',
  choices: { attempts: 'the highest number is the newest upload, for every student' },
} as const;

/** Returns whether the names of several attempts differ only in their numbers. */
export function areNumbered(attempts: readonly LoadedAttempt[]): boolean {
  const names = attempts.map(formatAttempt);
  const patterns = new Set(names.map((name) => name.replace(/\d+/g, '0')));
  return patterns.size === 1 && names.length > 1 && new Set(names).size === names.length;
}

/**
 * Sorts attempts by platform time or by the numbers in their names, where possible, and renumbers
 * them.
 */
export function orderAttempts(
  attempts: readonly LoadedAttempt[],
  answers: Answers,
): LoadedAttempt[] {
  return findOrder(attempts, answers).map((attempt, index) => ({ ...attempt, number: index + 1 }));
}

function findOrder(attempts: readonly LoadedAttempt[], answers: Answers): readonly LoadedAttempt[] {
  const isAnswered =
    areNumbered(attempts) &&
    answers.getChoice(numberedNamesQuestion.subject, numberedNamesQuestion.choices);
  const timestamps = new Set(attempts.flatMap(({ evidence }) => getTimestamp(evidence) ?? []));
  if (timestamps.size === attempts.length)
    return attempts.toSorted((a, b) => getTimestamp(a.evidence)! - getTimestamp(b.evidence)!);
  if (!areNumbered(attempts)) return attempts;
  const sorted = attempts.toSorted((a, b) => compareNumbers(formatAttempt(a), formatAttempt(b)));
  if (isAnswered) return sorted.map((attempt, serial) => ({ ...attempt, serial }));
  const isAlreadyOrdered = attempts
    .slice(1)
    .every((attempt, index) => isDefinitelyNewer(attempt, attempts[index]!));
  return isAlreadyOrdered ? attempts : sorted;
}
