// Fits a failed test's call log into the available rows. The log (`did`) has one string per call,
// such as `store.get("a") -> 1`. `chooseCalls` replaces runs of calls that it omits with their
// count, so a `CallEntry` is a string or a number. The failing call is always shown, with as many
// of the preceding calls as fit.
import { type CallEntry, chooseCalls, countCalls } from '../../../../../grader/index.ts';
import { type Line, span } from '../../../../../text/index.ts';
import { msg, t } from '../../../../../text/messages.ts';
import type { TestResult } from '../../../ports.ts';
import { messages } from '../wording.ts';
import { wrapValueText } from './label-lines.ts';

type CallReport = Pick<TestResult, 'did' | 'received' | 'differences'> & {
  readonly message?: string;
};

/** This many rows are enough to identify a long call. */
const minFailedCallRows = 3;

/** Translated only when it's rendered, because calls are chosen by their English text. */
const repeatedError = msg('threw the error noted above');

/** Returns how many rows the failing call takes in total, and how many of them must be visible. */
export function countFailedRows(
  did: readonly string[],
  width: number,
): { all: number; needed: number } {
  const all = renderCalls(splitCalls(did).failed, width).length;
  return { all, needed: Math.min(minFailedCallRows, all) };
}

/**
 * Renders a test's calls, dropping earlier ones until the failing call fits in `maxRows`. If the
 * failure already shows the received value, a long return value is shortened first.
 */
export function callRows(
  { did, received, message = '', differences }: CallReport,
  width: number,
  maxRows: number,
): Line[] {
  const {
    before,
    failed: fullFailed,
    after,
  } = splitCalls(did.map((call) => elideRepeatedError(call, message)));
  const needsShortening =
    received !== null && renderCalls([...before, ...fullFailed], width).length > maxRows;
  const failed = needsShortening
    ? fullFailed.map((call) =>
        skipToDifferingItem(elideLongResult(call, width), differences?.[0]?.at),
      )
    : fullFailed;
  const render = (calls: readonly CallEntry[]) => renderCalls(calls, width);
  // If earlier calls are omitted, their row replaces the trailing count of omitted calls.
  const afterWithoutCount = typeof after.at(-1) === 'number' ? after.slice(0, -1) : after;
  for (let firstShown = 0; firstShown <= before.length; firstShown++) {
    if (firstShown > 0 && firstShown < before.length && !isTestCall(before[firstShown]!)) continue;
    const visible = render([...before.slice(firstShown), ...failed]);
    const earlier = omittedCallsRows(before.slice(0, firstShown));
    const rows = [...earlier, ...visible];
    if (rows.length <= maxRows)
      return [...rows, ...render(earlier.length > 0 ? afterWithoutCount : after)];
  }
  const earlier = omittedCallsRows(before);
  return [...render([...failed, ...(earlier.length > 0 ? afterWithoutCount : after)]), ...earlier];
}

/**
 * Splits the calls around the failing part, which is the test's last call plus anything that threw
 * during it.
 */
function splitCalls(did: readonly string[]) {
  const lastCallIndex = Math.max(0, did.findLastIndex(isTestCall));
  // A suite can append lines of prose after the last call. Keep them apart, so that `chooseCalls`
  // doesn't pick them over the call.
  const proseIndex = did.findIndex((call, i) => i > lastCallIndex && /^[^\s.]/.test(call));
  const calls = chooseCalls(proseIndex < 0 ? did : did.slice(0, proseIndex));
  const last = Math.max(0, calls.findLastIndex(isTestCall));
  const end = Math.max(last, calls.findLastIndex(hasThrown)) + 1;
  return {
    before: calls.slice(0, last),
    failed: calls.slice(last, end),
    after: [...calls.slice(end), ...(proseIndex < 0 ? [] : chooseCalls(did.slice(proseIndex)))],
  };
}

function elideLongResult(call: CallEntry, width: number): CallEntry {
  if (typeof call === 'number' || hasThrown(call)) return call;
  const [, callText, result = ''] = /^(.*\)) -> (.*)$/.exec(call) ?? [];
  return result.length > width ? `${callText} -> ...` : call;
}

function elideRepeatedError(call: string, message: string): string {
  return call.replace(/(?<=-> )threw \w+: .+/, (outcome) =>
    message.includes(outcome) ? repeatedError : outcome,
  );
}

/**
 * If a call returned a multi-line array of objects, skips the items before the one that differs at
 * path `at`.
 */
function skipToDifferingItem(call: CallEntry, at = ''): CallEntry {
  const index = Number(/^\[(\d+)\]/.exec(at)?.[1] ?? 0);
  const [, callText, indent, list] = /^(.*?-> \[\n)( +)(\{.*)$/s.exec(String(call)) ?? [];
  const items = list?.split(new RegExp(`\\n${indent}(?=\\S)`)) ?? [];
  if (index === 0 || !items[index]?.startsWith('{')) return call;
  return (
    callText +
    [messages.earlierItems(index), ...items.slice(index)].map((item) => indent + item).join('\n')
  );
}

function renderCalls(calls: readonly CallEntry[], width: number): Line[] {
  return calls.flatMap((call) =>
    typeof call === 'string'
      ? wrapValueText(call.replace(repeatedError, t(repeatedError)), width)
      : [[span(messages.moreCalls(call), 'muted')]],
  );
}

/** Returns a row that counts the omitted calls, unless they're all constructors. */
function omittedCallsRows(calls: readonly CallEntry[]): Line[] {
  if (calls.every((call) => String(call).startsWith('new '))) return [];
  const count = calls.reduce<number>((sum, call) => sum + countCalls(call), 0);
  return [[span(messages.earlierCalls(count), 'muted')]];
}

/**
 * Returns whether an entry is a call made by the test. Calls by the learner's code are indented,
 * and suites can also add prose.
 */
function isTestCall(call: CallEntry): boolean {
  return typeof call === 'string' && /^(new )?[A-Za-z_$][\w$.]*(\(| ->| →| =)/.test(call);
}

function hasThrown(call: CallEntry): boolean {
  return String(call).includes('-> threw ');
}
