import type { ResultRecord } from './record.ts';

/**
 * Returns the suite's tips, but only once the file passes. Until then the learner has more
 * important things to fix.
 */
export function listAdvice({ status, tests }: ResultRecord): string[] {
  return status === 'passed' ? tests.flatMap(({ advice }) => advice ?? []) : [];
}
