import type { FailureFocus, LoggedBatch, LoggedCall } from './logged-call.ts';

/** So many calls of a batch are told where none of them is known to be the wrong one. */
const fewCalls = 4;

/**
 * The calls with those that were made at once as if one by one, each as its own. A suite that looks at the answers one by one
 * stops at the wrong one, so the calls after that tell nothing.
 */
export function spreadSteps(calls: readonly LoggedCall[]): LoggedCall[] {
  return calls.flatMap((call, i) => {
    if (!call.steps) return [call];
    const made = readCalls(call.steps);
    const { lookedAt } = call.steps;
    return lookedAt >= 0 && isLastOfTest(calls, i) ? made.slice(0, lookedAt + 1) : [...made];
  });
}

/** The calls with those of the last batch, which is most likely what a failure is about, in place of its one line. */
export function openLastBatch(calls: readonly LoggedCall[], failing: FailureFocus): LoggedCall[] {
  const place = calls.findLastIndex(({ batch }) => batch);
  const { batch } = calls[place] ?? {};
  if (!batch || !isLastOfTest(calls, place)) return [...calls];
  return calls.toSpliced(place, 1, ...callsOf(calls[place]!, batch, failing));
}

/** A batch before other calls of the test has only made something ready. */
function isLastOfTest(calls: readonly LoggedCall[], place: number): boolean {
  return !calls.slice(place + 1).some(({ by }) => by === 'test');
}

function callsOf(
  whole: LoggedCall,
  batch: LoggedBatch,
  { getWrongIndexes }: FailureFocus,
): LoggedCall[] {
  const { size } = batch;
  const wrong = getWrongIndexes(size).slice(0, fewCalls);
  const calls = readCalls(batch);
  const number = (i: number): LoggedCall[] =>
    calls[i] ? [{ ...calls[i], note: size > 1 ? `call ${i + 1} of ${size}` : undefined }] : [];
  if (wrong.length > 0) return wrong.flatMap(number);
  const told = number(batch.lookedAt);
  // A suite that looks at the answers one by one stops at the wrong one.
  if (told.length > 0 && batch.lookedAt < size - 1) return told;
  return size <= fewCalls ? [...calls] : [whole, ...told];
}

/** What a box sent may not be readable at all. */
function readCalls(batch: LoggedBatch): readonly LoggedCall[] {
  try {
    return batch.calls();
  } catch {
    return [];
  }
}
