import { type JudgedStep, judgeTests, stepInFront } from '../../../../../grader/index.ts';
import type { Meaning } from '../../../../../text/index.ts';
import type { ResultRecord } from '../../../ports.ts';

/** The sign of a record, which its color only repeats. While steps work and none broke, the exercise is partly done. */
export function signOfRecord(
  { status, tests }: ResultRecord,
  steps: readonly JudgedStep[] = [],
): readonly [string, Meaning] {
  if (status === 'passed') return ['✓', 'pass'];
  if (steps[0]?.standing === 'works' && stepInFront(steps)?.standing === 'now')
    return ['◐', 'partial'];
  if (judgeTests(tests) !== 'waiting') return ['✗', 'fail'];
  return tests.some((test) => test.status === 'passed') ? ['◐', 'partial'] : ['○', 'muted'];
}
