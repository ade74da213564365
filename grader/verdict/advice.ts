import type { ResultRecord } from './record.ts';

/** What the suite advises of a file that has passed. Before that, a learner has other things to do. */
export function listAdvice({ status, tests }: ResultRecord): string[] {
  return status === 'passed' ? tests.flatMap(({ advice }) => advice ?? []) : [];
}
