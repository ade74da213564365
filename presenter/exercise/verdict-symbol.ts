import type { EvaluatedStep, ResultRecord } from '../../grader/index.ts';
import type { TextStyle } from '../../text/index.ts';
import { getVerdictState } from './focused-step.ts';

/**
 * Returns a verdict's symbol and style. The symbol is enough without color. An exercise counts as
 * partly done while some steps pass and none has regressed, unless its grading timed out or
 * broke.
 */
export function verdictSymbol(
  record: ResultRecord,
  steps: readonly EvaluatedStep[] = [],
): readonly [string, TextStyle] {
  const { status, problem, tests } = record;
  if (status === 'passed') return ['✓', 'pass'];
  if (status !== 'failed' || problem) return ['✗', 'fail'];
  if (steps[0]?.state === 'works' && steps.every(({ state }) => state !== 'broken'))
    return ['◐', 'partial'];
  if (getVerdictState(record) !== 'waiting') return ['✗', 'fail'];
  return tests.some((test) => test.status === 'passed') ? ['◐', 'partial'] : ['○', 'muted'];
}
