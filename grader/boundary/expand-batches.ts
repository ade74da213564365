import type { FailureFocus, LoggedBatch, LoggedCall } from './logged-call.ts';

/** The maximum number of calls to show from a batch. */
const maxShownCalls = 4;

/**
 * Expands the batches that are shown as individual calls. A suite that checks results in order
 * stops at the first wrong one, so the calls after it are dropped.
 */
export function expandSteps(calls: readonly LoggedCall[]): LoggedCall[] {
  return calls.flatMap((call, i) => {
    if (!call.steps) return [call];
    const stepCalls = readCalls(call.steps);
    const { lastReadIndex } = call.steps;
    return lastReadIndex >= 0 && isLastTestCall(calls, i)
      ? stepCalls.slice(0, lastReadIndex + 1)
      : [...stepCalls];
  });
}

/**
 * Replaces the last batch's summary line with its relevant calls, since the failure is most likely
 * about them.
 */
export function expandLastBatch(calls: readonly LoggedCall[], failure: FailureFocus): LoggedCall[] {
  const index = calls.findLastIndex(({ batch }) => batch);
  const { batch } = calls[index] ?? {};
  if (!batch || !isLastTestCall(calls, index)) return [...calls];
  return calls.toSpliced(index, 1, ...selectBatchCalls(calls[index]!, batch, failure));
}

/** Returns whether no other test call follows. A batch that is followed by one was only setup. */
function isLastTestCall(calls: readonly LoggedCall[], index: number): boolean {
  return !calls.slice(index + 1).some(({ by }) => by === 'test');
}

function selectBatchCalls(
  summary: LoggedCall,
  batch: LoggedBatch,
  { getWrongIndexes }: FailureFocus,
): LoggedCall[] {
  const { size } = batch;
  const wrong = getWrongIndexes(size).slice(0, maxShownCalls);
  const calls = readCalls(batch);
  const withPosition = (i: number): LoggedCall[] =>
    calls[i] ? [{ ...calls[i], note: size > 1 ? `call ${i + 1} of ${size}` : undefined }] : [];
  if (wrong.length > 0) return wrong.flatMap(withPosition);
  const lastRead = withPosition(batch.lastReadIndex);
  // A suite that checks results in order stops at the first wrong one.
  if (lastRead.length > 0 && batch.lastReadIndex < size - 1) return lastRead;
  return size <= maxShownCalls ? [...calls] : [summary, ...lastRead];
}

/** Reads a batch's calls. Their values come from the sandbox and may be malformed. */
function readCalls(batch: LoggedBatch): readonly LoggedCall[] {
  try {
    return batch.calls();
  } catch {
    return [];
  }
}
