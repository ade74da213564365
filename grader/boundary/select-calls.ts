// Decides which entries of the call log go into a failed test's record.
import {
  comparedNote,
  type FailureFocus,
  hasReturned,
  isNested,
  type LoggedCall,
  readAsJson,
} from './logged-call.ts';
import { findEnds, findThrows, omitCalls, omitEarlierCallbacks } from './omit-calls.ts';
import { findRelatedCalls } from './related-calls.ts';

const tailCalls = 8;
const maxRelatedCalls = 3;
const maxSearchedCalls = 48;

/**
 * Keeps the first and last calls, and the `evidence` between them. Gap entries count the others,
 * except that an earlier call counts its own callbacks in a note, which takes no extra line.
 */
export function selectCalls(
  calls: readonly LoggedCall[],
  evidence: readonly LoggedCall[],
  { subject }: FailureFocus,
): LoggedCall[] {
  const candidates = omitEarlierCallbacks(calls);
  const kept = new Set([...findEnds(candidates, tailCalls), ...evidence]);
  const last = calls.findLast(({ by }) => by === 'test');
  const entries = groupCalls(calls).flatMap(([call, ...nested]) => {
    const showsNested = nested.some((each) => kept.has(each));
    if (!kept.has(call) && !showsNested) return [call, ...nested];
    const note = call !== last && hasReturned(call, subject) ? comparedNote : call.note;
    const count = call.callbackCount ?? 0;
    const made = count > 0 && `made ${count} ${count === 1 ? 'call' : 'calls'}`;
    const notes = [note, !showsNested && call !== last && made].filter(Boolean);
    const shown: LoggedCall[] = [{ ...call, nested, note: notes.join('; ') }];
    if (showsNested && call.batchSize) shown.push(createBatchHeading(call.batchSize));
    for (const each of shown) kept.add(each);
    return showsNested ? [...shown, ...nested] : shown;
  });
  return omitCalls(entries, kept);
}

/** The log can't tell which call of a batch made a callback. */
function createBatchHeading(size: number): LoggedCall {
  return { by: 'suite', label: `During a series of ${size} calls:`, args: null, outcome: null };
}

type CallGroup = [call: LoggedCall, ...nested: LoggedCall[]];

function groupCalls(calls: readonly LoggedCall[]): CallGroup[] {
  const groups: CallGroup[] = [];
  for (const call of calls) {
    if (isNested(call) && groups.at(-1)?.[0].by === 'test') groups.at(-1)!.push(call);
    else groups.push([call]);
  }
  return groups;
}

/**
 * Returns the calls that may explain a failure, however long ago they were made: those that threw,
 * the one whose result was compared, and those that mention what the failure is about.
 */
export function findEvidence(calls: readonly LoggedCall[], failure: FailureFocus): LoggedCall[] {
  const compared = calls.filter((call) => hasReturned(call, failure.subject));
  const failing = compared[0] ?? calls.findLast(({ by }) => by === 'test');
  return [...findThrows(calls), ...compared, ...findRelated(calls, failing, failure)];
}

function findRelated(
  calls: readonly LoggedCall[],
  failing: LoggedCall | undefined,
  { highlights }: FailureFocus,
): LoggedCall[] {
  const candidates = omitEarlierCallbacks(calls);
  const ends = findEnds(candidates, tailCalls);
  if (ends.length === candidates.length) return [];
  const searched = candidates.slice(-maxSearchedCalls);
  const texts = searched.map(({ args }) => readAsJson(args));
  return findRelatedCalls(texts, [...highlights, readAsJson(failing?.args)])
    .map((i) => searched[i]!)
    .filter((call) => !ends.includes(call))
    .slice(0, maxRelatedCalls);
}
