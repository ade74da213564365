import type { ResultRecord } from '../../grader/index.ts';
import type { TryResult } from './job-queue.ts';

/** How many times a job is tried before it's set aside. */
export const maxTries = 3;

/** A job's state after a try. `aside` is the reason the teacher should review it. */
export interface NextJobState {
  readonly state: 'waiting' | 'done';
  readonly tries: number;
  readonly aside: string | null;
  /** The record to store, if any. */
  readonly record: ResultRecord | null;
}

/**
 * Decides whether a job is finished or must be retried. A verdict finishes it. An internal error is
 * inconclusive, and so is a sandbox that exited unexpectedly, since something else may have killed
 * it. The third inconclusive try sets the job aside, with that try's verdict if it had one. A
 * hold sets it aside at once, and only counts as an inconclusive try if it's worth another.
 */
export function getNextJobState(triesBefore: number, result: TryResult): NextJobState {
  if ('record' in result && result.hold) {
    const { reason, isRetried } = result.hold;
    const record = { ...result.record, status: 'not-gradable' as const };
    return { state: 'done', tries: isRetried ? triesBefore + 1 : 0, aside: reason, record };
  }
  const retryReason = getRetryReason(result);
  if (retryReason === null && 'record' in result)
    return { state: 'done', tries: triesBefore, aside: null, record: result.record };
  const tries = triesBefore + 1;
  // A mistake in a suite would only repeat.
  if ('record' in result && result.record.problem?.kind === 'suite')
    return { state: 'done', tries, aside: retryReason, record: result.record };
  if (tries < maxTries) return { state: 'waiting', tries, aside: null, record: null };
  const record = 'record' in result ? result.record : null;
  return { state: 'done', tries, aside: `${retryReason} (${tries} times)`, record };
}

function getRetryReason(result: TryResult): string | null {
  if ('failure' in result) return result.failure;
  const { status, problem, boxesEnded } = result.record;
  if (status === 'error' || status === 'not-gradable')
    return problem?.message ?? 'it could not be graded';
  return boxesEnded > 0 ? 'it exited or crashed its sandbox' : null;
}
