import { type CallEntry, chooseCalls, countCalls } from '../../../../../grader/index.ts';
import { type Line, span } from '../../../../../text/index.ts';
import type { TestResult } from '../../../ports.ts';
import { words } from '../wording.ts';
import { wrapValueText } from './label-lines.ts';

type Told = Pick<TestResult, 'did' | 'received' | 'differences'> & { readonly message?: string };

/** So many rows of a long call tell which one it is. */
const telling = 3;

/** Rows of the call that failed: all of them, and those that must be seen. */
export function countFailedRows(
  did: readonly string[],
  width: number,
): { all: number; needed: number } {
  const all = rowsOfCalls(splitCalls(did).failed, width).length;
  return { all, needed: Math.min(telling, all) };
}

/**
 * What a test did. Earlier calls give way until the one that failed is seen within `room` rows. But its long answer gives way to
 * them, where the failure has told what was received.
 */
export function callRows(
  { did, received, message = '', differences }: Told,
  width: number,
  room: number,
): Line[] {
  const {
    before,
    failed: whole,
    after,
  } = splitCalls(did.map((call) => withoutToldError(call, message)));
  const isTight = received !== null && rowsOfCalls([...before, ...whole], width).length > room;
  const failed = isTight
    ? whole.map((call) => fromWrongItem(withoutLongAnswer(call, width), differences?.[0]?.at))
    : whole;
  const rowsOf = (calls: readonly CallEntry[]) => rowsOfCalls(calls, width);
  // One row that counts calls is enough.
  const rest = typeof after.at(-1) === 'number' ? after.slice(0, -1) : after;
  for (let first = 0; first <= before.length; first++) {
    if (first > 0 && first < before.length && !isCallOfTest(before[first]!)) continue;
    const kept = rowsOf([...before.slice(first), ...failed]);
    const earlier = earlierRows(before.slice(0, first));
    const rows = [...earlier, ...kept];
    if (rows.length <= room) return [...rows, ...rowsOf(earlier.length > 0 ? rest : after)];
  }
  const earlier = earlierRows(before);
  return [...rowsOf([...failed, ...(earlier.length > 0 ? rest : after)]), ...earlier];
}

/** A failure is about the test's last call, and about what threw in the course of it. */
function splitCalls(did: readonly string[]) {
  const at = Math.max(0, did.findLastIndex(isCallOfTest));
  // What a suite says behind that call must not be chosen in its place.
  const said = did.findIndex((call, i) => i > at && /^[^\s.]/.test(call));
  const calls = chooseCalls(said < 0 ? did : did.slice(0, said));
  const last = Math.max(0, calls.findLastIndex(isCallOfTest));
  const end = Math.max(last, calls.findLastIndex(hasThrown)) + 1;
  return {
    before: calls.slice(0, last),
    failed: calls.slice(last, end),
    after: [...calls.slice(end), ...(said < 0 ? [] : chooseCalls(did.slice(said)))],
  };
}

function withoutLongAnswer(call: CallEntry, width: number): CallEntry {
  if (typeof call === 'number' || hasThrown(call)) return call;
  const [, asked, answer = ''] = /^(.*\)) -> (.*)$/.exec(call) ?? [];
  return answer.length > width ? `${asked} -> ...` : call;
}

function withoutToldError(call: string, message: string): string {
  return call.replace(/(?<=-> threw )\w+: .+/, (error) =>
    message.includes(`threw ${error}`) ? words.toldError : error,
  );
}

/** An answer that is a list of objects, one below the other, begins with the one that differs `at` this place. */
function fromWrongItem(call: CallEntry, at = ''): CallEntry {
  const index = Number(/^\[(\d+)\]/.exec(at)?.[1] ?? 0);
  const [, asked, indent, list] = /^(.*?-> \[\n)( +)(\{.*)$/s.exec(String(call)) ?? [];
  const items = list?.split(new RegExp(`\\n${indent}(?=\\S)`)) ?? [];
  if (index === 0 || !items[index]?.startsWith('{')) return call;
  return (
    asked +
    [words.earlierItems(index), ...items.slice(index)].map((item) => indent + item).join('\n')
  );
}

function rowsOfCalls(calls: readonly CallEntry[], width: number): Line[] {
  return calls.flatMap((call) =>
    typeof call === 'string'
      ? wrapValueText(call, width)
      : [[span(words.callsLeft(call), 'muted')]],
  );
}

/** A constructor alone is not worth a row that says it is left out. */
function earlierRows(calls: readonly CallEntry[]): Line[] {
  if (calls.every((call) => String(call).startsWith('new '))) return [];
  const count = calls.reduce<number>((sum, call) => sum + countCalls(call), 0);
  return [[span(words.earlierCalls(count), 'muted')]];
}

/** It begins as code does. Calls by the learner's code are indented, and a suite can add sentences. */
function isCallOfTest(call: CallEntry): boolean {
  return typeof call === 'string' && /^(new )?[A-Za-z_$][\w$.]*(\(| ->| →| =)/.test(call);
}

function hasThrown(call: CallEntry): boolean {
  return String(call).includes('-> threw ');
}
