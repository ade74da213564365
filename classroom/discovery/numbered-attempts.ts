import type { Answers } from '../assignment/answers.ts';
import type { LoadedAttempt } from './class-submissions.ts';
import { nameAttempt } from './name-learner.ts';
import { compareNumbers, isSurelyNewer } from './upload-order.ts';

/** The question about `ann_9.ts` and `ann_10.ts`: such numbers can count uploads, but also tasks or weeks. */
export const numbers = {
  subject: 'numbers in names',
  choices: { attempts: 'the highest number is the newest upload, for every student' },
} as const;

/** Whether the names of several attempts differ only in their numbers. */
export function areNumbered(attempts: readonly LoadedAttempt[]): boolean {
  const names = attempts.map(nameAttempt);
  const shapes = new Set(names.map((name) => name.replace(/\d+/g, '0')));
  return shapes.size === 1 && names.length > 1 && new Set(names).size === names.length;
}

/** Puts attempts in their order, as far as told times or the numbers in their names give one, and counts them anew. */
export function orderAttempts(
  attempts: readonly LoadedAttempt[],
  answers: Answers,
): LoadedAttempt[] {
  return findOrder(attempts, answers).map((attempt, index) => ({ ...attempt, number: index + 1 }));
}

function findOrder(attempts: readonly LoadedAttempt[], answers: Answers): readonly LoadedAttempt[] {
  const isAnswered = areNumbered(attempts) && answers.getChoice(numbers.subject, numbers.choices);
  if (attempts.every(({ time }) => time?.source === 'platform'))
    if (new Set(attempts.map(({ time }) => time!.ms)).size === attempts.length)
      return attempts.toSorted((a, b) => a.time!.ms - b.time!.ms);
  if (!areNumbered(attempts)) return attempts;
  const sorted = attempts.toSorted((a, b) => compareNumbers(nameAttempt(a), nameAttempt(b)));
  if (isAnswered) return sorted.map((attempt, serial) => ({ ...attempt, serial }));
  const isSure = attempts.slice(1).every((attempt, at) => isSurelyNewer(attempt, attempts[at]!));
  return isSure ? attempts : sorted;
}
