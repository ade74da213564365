import {
  type EvaluatedStep,
  getCurrentStep,
  getTestsState,
  type ResultRecord,
} from '../../grader/index.ts';
import type { TextStyle } from '../../text/index.ts';

/**
 * Returns a verdict's symbol and style. The symbol is enough without color. An exercise counts as
 * partly done while some steps pass and none has regressed, unless its grading timed out or
 * broke.
 */
export function verdictSymbol(
  { status, problem, tests }: ResultRecord,
  steps: readonly EvaluatedStep[] = [],
): readonly [string, TextStyle] {
  if (status === 'passed') return ['✓', 'pass'];
  if (status !== 'failed' || problem) return ['✗', 'fail'];
  if (steps[0]?.state === 'works' && getCurrentStep(steps)?.state === 'now')
    return ['◐', 'partial'];
  if (getTestsState(tests) !== 'waiting') return ['✗', 'fail'];
  return tests.some((test) => test.status === 'passed') ? ['◐', 'partial'] : ['○', 'muted'];
}
