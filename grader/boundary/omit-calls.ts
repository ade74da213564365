// Filters that shorten the call log of a failed test. An entry's `by` says what it is: `test` (the
// test called the learner's code), `learner` (that code called back into the suite), `meanwhile`
// (the suite acted during that callback), `answer` (the callback's result) or `gap` (a count of
// omitted calls).
import { isDeepStrictEqual } from 'node:util';
import { type DecodeHooks, decodeAll } from './decode.ts';
import { type FailureFocus, hasReturned, isNested, type LoggedCall } from './logged-call.ts';
import type { Wire } from './wire.ts';

/** The first calls set up the test, so they're always kept. */
export const headCalls = 4;
const maxThrows = 4;

/**
 * Returns the first few and the `last` calls, plus the test's last call no matter how many
 * callbacks it triggered.
 */
export function findEnds(calls: readonly LoggedCall[], last: number): LoggedCall[] {
  const lastTestCall = calls.findLastIndex(({ by }) => by === 'test');
  return calls.filter((_, i) => i < headCalls || i >= calls.length - last || i === lastTestCall);
}

/** Returns the first and the latest calls that threw, and the test's calls that led to them. */
export function findThrows(calls: readonly LoggedCall[]): LoggedCall[] {
  const throws: LoggedCall[][] = [];
  let caller: LoggedCall | undefined;
  for (const call of calls) {
    if (call.by === 'test') caller = call;
    if (call.threw) throws.push(caller && isNested(call) ? [caller, call] : [call]);
  }
  return throws.toSpliced(1, throws.length - maxThrows).flat();
}

/** Replaces the calls that aren't `wanted` with gap entries that count them. */
export function omitCalls(
  calls: readonly LoggedCall[],
  wanted: ReadonlySet<LoggedCall>,
): LoggedCall[] {
  const kept: LoggedCall[] = [];
  for (const call of calls) {
    if (wanted.has(call) && call.by !== 'gap') kept.push(call);
    else {
      const count = countCalls(call) + (kept.at(-1)?.by === 'gap' ? kept.pop()!.count! : 0);
      if (count > 0) kept.push({ by: 'gap', label: '', args: null, outcome: null, count });
    }
  }
  return kept;
}

/** Returns how many calls an entry represents. A callback's result line doesn't count. */
function countCalls({ by, count, steps }: LoggedCall): number {
  return by === 'answer' ? 0 : (count ?? steps?.size ?? 1);
}

/**
 * Omits the callbacks that the learner's code made before the test's last call. If that last call
 * is a method call without callbacks, keeps those of the last call that had any, since objects have
 * state. An earlier callback also stays if the suite did something during it.
 */
export function omitEarlierCallbacks(calls: readonly LoggedCall[]): LoggedCall[] {
  const lastCallback = calls.findLastIndex(({ by }) => by === 'learner');
  const isMethod = calls.findLast(({ by }) => by === 'test')?.label.includes('.');
  const start = calls.findLastIndex(
    ({ by }, i) => by === 'test' && (!isMethod || i < lastCallback),
  );
  return calls.filter(
    ({ by }, i) => by !== 'learner' || i > start || calls[i + 1]?.by === 'meanwhile',
  );
}

/**
 * If a test only called one function, with data and callbacks, narrows the log to the calls that
 * the failure is about: the one that threw or returned the compared value, or the wrong ones among
 * several that were compared at once. Returns all calls when in doubt.
 */
export function omitCorrectCalls(
  calls: readonly LoggedCall[],
  failure: FailureFocus,
): readonly LoggedCall[] {
  const realCalls = calls.filter(({ by }) => by !== 'gap');
  const label = realCalls.at(-1)?.label ?? '';
  if (!/^\w+$/.test(label) || realCalls.some((call) => call.by !== 'test' || call.label !== label))
    return calls;
  try {
    return findWrongCalls(realCalls, failure) ?? calls;
  } catch {
    return calls;
  }
}

/**
 * Finds the calls that caused the failure, or returns undefined if that's unclear. It's the last
 * call if that threw or returned the compared value. If the test compared an array of the latest
 * results, it's the calls whose results were wrong. Throws if a call involves anything but data and
 * callbacks.
 */
function findWrongCalls(
  calls: readonly LoggedCall[],
  { compared, subject, getWrongIndexes }: FailureFocus,
): readonly LoggedCall[] | undefined {
  for (const { args } of calls) readData(args?.() ?? []);
  if (calls.slice(0, -1).some((call) => hasReturned(call, subject))) return undefined;
  const outcomes = calls.map(({ outcome }) => outcome?.());
  const lastOutcome = outcomes.at(-1);
  if (!compared) return !lastOutcome || 'threw' in lastOutcome ? calls.slice(-1) : undefined;
  const results = outcomes.map((each) => (each && 'value' in each ? readData(each.value) : each));
  const { expected, actual } = compared;
  const result = results.at(-1);
  const earlier = results.slice(0, -1);
  // The test may be comparing the last result with an earlier one.
  if (isNonEmptyObject(expected) && earlier.some((each) => isDeepStrictEqual(each, expected)))
    return undefined;
  if (
    isDeepStrictEqual(result, actual) ||
    (containsValue(result, actual) && !earlier.some((each) => containsValue(each, actual)))
  )
    return calls.slice(-1);
  if (!Array.isArray(actual) || actual.length > results.length) return undefined;
  if (!actual.every((each, i) => containsValue(results.at(i - actual.length), each)))
    return undefined;
  const wrong = getWrongIndexes(actual.length).map((i) => ({
    ...calls.at(i - actual.length)!,
    note: `item [${i}]`,
  }));
  return wrong.length > 0 ? wrong : undefined;
}

/**
 * Returns whether `compared` is the result, or a string or object inside it. Nested numbers and
 * booleans don't count, since they could match by chance.
 */
function containsValue(result: unknown, compared: unknown, depth = 4): boolean {
  if (isDeepStrictEqual(result, compared)) return true;
  if (
    depth === 0 ||
    !isNonEmptyObject(result) ||
    !(typeof compared === 'string' || isNonEmptyObject(compared))
  )
    return false;
  return Object.values(result).some((part) => containsValue(part, compared, depth - 1));
}

function isNonEmptyObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.keys(value).length > 0;
}

/** Decodes a value. Throws if it contains anything but data and callbacks. */
export function readData(wire: Wire): unknown {
  return decodeAll(wire, dataOnlyHooks);
}

function rejectStatefulValue(): never {
  throw new Error('an object with methods may keep state from earlier calls');
}

const dataOnlyHooks: DecodeHooks = {
  getProxy: ({ kind }) => (kind === 'function' ? kind : rejectStatefulValue()),
  withMethods: rejectStatefulValue,
  getLocal: rejectStatefulValue,
  createError: rejectStatefulValue,
  mayBeCallable: () => false,
};
