import {
  type FailureFocus,
  hasReturned,
  type LoggedBatch,
  type LoggedCall,
} from './logged-call.ts';

/** The maximum number of calls to show from a batch. */
const maxShownCalls = 4;

/**
 * Expands the batches that are shown as individual calls. A suite that checks results in order
 * stops at the first wrong one, so the calls after it are dropped.
 */
export function expandSteps(calls: readonly LoggedCall[]): LoggedCall[] {
  return calls.flatMap((call, i) => {
    // A batch that never finished has neither steps nor a label.
    if (!call.steps) return call.by === 'test' && !call.label ? [] : [call];
    const stepCalls = readCalls(call.steps);
    const { lastReadIndex } = call.steps;
    return lastReadIndex >= 0 && isLastTestCall(calls, i)
      ? stepCalls.slice(0, lastReadIndex + 1)
      : [...stepCalls];
  });
}

/**
 * Replaces the last batch's summary line with its relevant calls, since the failure is most likely
 * about them. `withHistory` adds the calls that led to them, and expands small earlier batches.
 */
export function expandBatches(
  calls: readonly LoggedCall[],
  failure: FailureFocus,
  withHistory: boolean,
): LoggedCall[] {
  return calls.flatMap((call, i) => {
    const { batch } = call;
    if (!batch) return call;
    if (!isLastTestCall(calls, i))
      return withHistory && batch.size <= maxShownCalls ? readCalls(batch) : call;
    const all = readCalls(batch);
    return (
      (withHistory && findHistory(all, batch, failure)) ||
      selectBatchCalls(call, all, batch, failure)
    );
  });
}

/** Returns the wrong call if it's known. A method depends on the earlier calls, so they stay. */
function findHistory(
  calls: readonly LoggedCall[],
  { size, lastReadIndex }: LoggedBatch,
  { subject, getWrongIndexes }: FailureFocus,
): LoggedCall[] | undefined {
  const isMethod = (i: number) => calls[i]?.label.includes('.');
  const compared = calls.findIndex((call) => hasReturned(call, subject));
  if (compared >= 0) return calls.slice(isMethod(compared) ? 0 : compared, compared + 1);
  const [wrong] = getWrongIndexes(size);
  const end = wrong ?? (lastReadIndex < size - 1 ? lastReadIndex : -1);
  if (!isMethod(end)) return undefined;
  const note = wrong === undefined ? undefined : `item [${wrong}]`;
  return [...calls.slice(0, end), { ...calls[end]!, note }];
}

/** Returns whether no other test call follows. A batch that is followed by one was only setup. */
function isLastTestCall(calls: readonly LoggedCall[], index: number): boolean {
  return !calls.slice(index + 1).some(({ by }) => by === 'test');
}

function selectBatchCalls(
  summary: LoggedCall,
  calls: readonly LoggedCall[],
  batch: LoggedBatch,
  { getWrongIndexes }: FailureFocus,
): LoggedCall[] {
  const { size } = batch;
  const wrong = getWrongIndexes(size).slice(0, maxShownCalls);
  const withNote = (i: number, note: string): LoggedCall[] =>
    calls[i] ? [{ ...calls[i], note: size > 1 ? note : undefined }] : [];
  if (wrong.length > 0) return wrong.flatMap((i) => withNote(i, `item [${i}]`));
  const lastRead = withNote(batch.lastReadIndex, `call ${batch.lastReadIndex + 1} of ${size}`);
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
