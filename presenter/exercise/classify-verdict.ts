import type { ResultRecord } from '../../grader/index.ts';
import { getVerdictState } from './focused-step.ts';

/** A verdict's status, with `failed` split up by how far the learner has come. */
export type VerdictKind = ResultRecord['status'] | 'cannot-run' | 'partial' | 'starting';

/** Decides which headline a verdict gets. Tests that wait for a later step aren't failures. */
export function classifyVerdict(record: ResultRecord): VerdictKind {
  const { status, tests } = record;
  if (status !== 'failed') return status;
  if (tests.length === 0) return 'cannot-run';
  if (getVerdictState(record) !== 'waiting') return 'failed';
  return tests.some((test) => test.status === 'passed') ? 'partial' : 'starting';
}
