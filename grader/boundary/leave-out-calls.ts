import { isDeepStrictEqual } from 'node:util';
import { decodeAll, type Incoming } from './decode.ts';
import type { Failing, LoggedCall } from './logged-call.ts';
import type { Wire } from './wire.ts';

/** So many first and last calls, and the test's last one however much happened in its course. Gaps count the others. */
export function leaveOutMiddle(
  calls: readonly LoggedCall[],
  first: number,
  last: number,
): LoggedCall[] {
  const lastOfTest = calls.findLastIndex(({ by }) => by === 'test');
  const kept: LoggedCall[] = [];
  for (const [i, call] of calls.entries()) {
    const stays = i < first || i >= calls.length - last || i === lastOfTest;
    if (stays && call.by !== 'gap') kept.push(call);
    else {
      const count = countCalls(call) + (kept.at(-1)?.by === 'gap' ? kept.pop()!.count! : 0);
      if (count > 0) kept.push({ by: 'gap', label: '', args: null, outcome: null, count });
    }
  }
  return kept;
}

/** An answer with a line of its own is no call. */
function countCalls({ by, count, steps }: LoggedCall): number {
  return by === 'answer' ? 0 : (count ?? steps?.size ?? 1);
}

/**
 * Of the calls by the learner's code, those in the last call of the test. If that is a method's and has none, those in the last
 * call that has any, as an object remembers. In earlier ones they are told only where the suite did something meanwhile.
 */
export function leaveOutEarlierInsides(calls: readonly LoggedCall[]): LoggedCall[] {
  const lastInside = calls.findLastIndex(({ by }) => by === 'learner');
  const isMethod = calls.findLast(({ by }) => by === 'test')?.label.includes('.');
  const start = calls.findLastIndex(({ by }, i) => by === 'test' && (!isMethod || i < lastInside));
  return calls.filter(
    ({ by }, i) => by !== 'learner' || i > start || calls[i + 1]?.by === 'meanwhile',
  );
}

/**
 * Where a test has only called one function with data and callbacks, the calls that the failure is about: the one that threw or gave
 * what was compared, or the wrong ones of several that were compared at once. All calls where that is not certain.
 */
export function leaveOutRightCalls(
  calls: readonly LoggedCall[],
  failing: Failing,
): readonly LoggedCall[] {
  const made = calls.filter(({ by }) => by !== 'gap');
  const label = made.at(-1)?.label ?? '';
  if (!/^\w+$/.test(label) || made.some((call) => call.by !== 'test' || call.label !== label))
    return calls;
  try {
    return findWrong(made, failing) ?? calls;
  } catch {
    return calls;
  }
}

/** Throws where a call holds more than that. */
function findWrong(
  calls: readonly LoggedCall[],
  { compared, wrongOf }: Failing,
): readonly LoggedCall[] | undefined {
  for (const { args } of calls) readData(args?.() ?? []);
  const outcomes = calls.map(({ outcome }) => outcome?.());
  const ended = outcomes.at(-1);
  if (!compared) return !ended || 'threw' in ended ? calls.slice(-1) : undefined;
  const answers = outcomes.map((each) => (each && 'value' in each ? readData(each.value) : each));
  const { expected, actual } = compared;
  const [answer, earlier] = [answers.at(-1), answers.slice(0, -1)];
  // The test may hold the last answer against an earlier one.
  if (isObject(expected) && earlier.some((each) => isDeepStrictEqual(each, expected)))
    return undefined;
  if (
    isDeepStrictEqual(answer, actual) ||
    (holds(answer, actual) && !earlier.some((each) => holds(each, actual)))
  )
    return calls.slice(-1);
  if (!Array.isArray(actual) || actual.length > answers.length) return undefined;
  if (!actual.every((each, i) => holds(answers.at(i - actual.length), each))) return undefined;
  const wrong = wrongOf(actual.length).map((i) => ({
    ...calls.at(i - actual.length)!,
    note: `call ${i + 1} of ${actual.length}`,
  }));
  return wrong.length > 0 ? wrong : undefined;
}

/** Is `compared` the answer, or a text or an object in it? A number or a boolean could be there by chance. */
function holds(answer: unknown, compared: unknown, depth = 4): boolean {
  if (isDeepStrictEqual(answer, compared)) return true;
  if (depth === 0 || !isObject(answer) || !(typeof compared === 'string' || isObject(compared)))
    return false;
  return Object.values(answer).some((part) => holds(part, compared, depth - 1));
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.keys(value).length > 0;
}

function readData(wire: Wire): unknown {
  return decodeAll(wire, dataOnly);
}

function refuse(): never {
  throw new Error('an object with methods may keep state from earlier calls');
}

const dataOnly: Incoming = {
  standIn: ({ kind }) => (kind === 'function' ? kind : refuse()),
  withMethods: refuse,
  findKept: refuse,
  error: refuse,
  mayBeCallable: () => false,
};
