import type { ResultRecord } from '../../grader/index.ts';
import { firstFailure, getVerdictState } from './focused-step.ts';

/** A verdict's status, with `failed` split up by how far the learner has come. */
export type VerdictKind = ResultRecord['status'] | 'cannot-run' | 'partial' | 'starting';

/** Decides which headline a verdict gets. Tests that wait for a later step aren't failures. */
export function classifyVerdict(record: ResultRecord): VerdictKind {
  const { status, tests } = record;
  // The headline is about the failure on screen, even if a later test timed out.
  if (status === 'timed-out' && firstFailure(record)?.status === 'failed') return 'failed';
  if (status !== 'failed') return status;
  if (tests.length === 0) return 'cannot-run';
  if (getVerdictState(record) !== 'waiting') return 'failed';
  return tests.some((test) => test.status === 'passed') ? 'partial' : 'starting';
}
