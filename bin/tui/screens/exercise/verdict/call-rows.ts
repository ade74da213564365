import { chooseCalls, countCalls, type ToldCall } from '../../../../../grader/index.ts';
import { type Line, span } from '../../../../text/line.ts';
import { words } from '../wording.ts';
import { wrapRecordText } from './label-lines.ts';

/**
 * What a test did. A failure is about its last call, so earlier calls give way until that one is seen within `room` rows.
 * Without any room, the reader must scroll anyway, and all calls stay.
 */
export function callRows(did: readonly string[], width: number, room: number): Line[] {
  const calls = chooseCalls(did);
  const rowsOf = (some: readonly ToldCall[]) => some.flatMap((call) => rowsOfCall(call, width));
  const last = calls.findLastIndex(isCallOfTest);
  if (last <= 0 || room <= 0) return rowsOf(calls);
  for (let first = 0; first < last; first++) {
    if (first > 0 && !isCallOfTest(calls[first]!)) continue;
    const rows = [...earlierRows(calls.slice(0, first)), ...rowsOf(calls.slice(first, last + 1))];
    if (rows.length <= room) return [...rows, ...rowsOf(calls.slice(last + 1))];
  }
  return [...rowsOf(calls.slice(last)), ...earlierRows(calls.slice(0, last))];
}

function rowsOfCall(call: ToldCall, width: number): Line[] {
  if (typeof call === 'string') return wrapRecordText(call, width);
  return [[span(words.callsLeft(call), 'muted')]];
}

/** A constructor alone is not worth a row that says it is left out. */
function earlierRows(calls: readonly ToldCall[]): Line[] {
  if (calls.every((call) => String(call).startsWith('new '))) return [];
  const count = calls.reduce<number>((sum, call) => sum + countCalls(call), 0);
  return [[span(words.earlierCalls(count), 'muted')]];
}

/** It begins as code does. Calls by the learner's code are indented, and a suite can add sentences. */
function isCallOfTest(call: ToldCall): boolean {
  return typeof call === 'string' && /^(new )?[A-Za-z_$][\w$.]*(\(| ->| →| =)/.test(call);
}
