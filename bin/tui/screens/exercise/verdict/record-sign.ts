import { type EvaluatedStep, getCurrentStep, getTestsState } from '../../../../../grader/index.ts';
import type { Meaning } from '../../../../../text/index.ts';
import type { ResultRecord } from '../../../ports.ts';

/** The sign of a record, which its color only repeats. While steps work and none broke, the exercise is partly done. */
export function signOfRecord(
  { status, tests }: ResultRecord,
  steps: readonly EvaluatedStep[] = [],
): readonly [string, Meaning] {
  if (status === 'passed') return ['✓', 'pass'];
  if (steps[0]?.state === 'works' && getCurrentStep(steps)?.state === 'now')
    return ['◐', 'partial'];
  if (getTestsState(tests) !== 'waiting') return ['✗', 'fail'];
  return tests.some((test) => test.status === 'passed') ? ['◐', 'partial'] : ['○', 'muted'];
}
