// Fits a failed test's calls on a screen. They're strings from the call log or from a suite's own
// description, which may be prose. An indented entry belongs to the one above it.
import { comparedNote } from '../boundary/logged-call.ts';
import { findRelatedCalls } from '../boundary/related-calls.ts';
import type { TestResult } from '../verdict/record.ts';
import { callWidth } from '../verdict/short-form/doc.ts';
import {
  type CallEntry,
  CallSelection,
  countRows,
  gapPattern,
  getIndent,
  loggedPattern,
  omitLongResult,
  omitResult,
} from './call-selection.ts';

type CallReport = { readonly did: readonly string[] } & Partial<
  Pick<TestResult, 'message' | 'compared' | 'expected' | 'received' | 'differences'>
>;

interface CallBudget {
  /** The rows for all entries, including one for each count of omitted calls. */
  readonly maxRows?: number;
  readonly width?: number;
  /** If the reader can scroll, a suite's description of the failing call may exceed `maxRows`. */
  readonly canScroll?: boolean;
}

const defaultRows = 12;
/** Without a budget, other calls get this many rows, however long the failing call is. */
const minRowsForOthers = 5;
/** How many calls that threw, and how many related ones, take precedence over recent calls. */
const maxPreferredCalls = 2;
/** The share of the spare rows that callbacks get before the test's earlier calls are added. */
const nestedShare = 0.6;
/** The share that the failing call's result gets before other calls are added. */
const resultShare = 0.5;

/**
 * Shortens a test's calls to fit the budget. The failing call with its arguments and the last error
 * during it are kept even if they don't fit. Next come a call that shouldn't have happened, other
 * errors, calls that mention what the failure is about, and the most recent calls. Long results are
 * dropped before whole calls are.
 */
export function chooseCalls(test: CallReport, options: CallBudget = {}): CallEntry[] {
  const { did } = test;
  if (did.length === 0) return [];
  if (areIndependent(test)) return chooseCalls({ ...test, did: did.slice(-1) }, options);
  const { maxRows, width = callWidth, canScroll = false } = options;
  const failing = findFailingCall(did);
  const budget =
    maxRows ?? Math.max(defaultRows, countRows(did[failing]!, width) + minRowsForOthers);
  const selection = new CallSelection(did, width, budget);
  const latestFirst = [...did.keys()].filter((i) => !gapPattern.test(did[i]!)).reverse();
  const after = latestFirst.filter((i) => i > failing);
  const earlier = latestFirst.filter((i) => i < failing && getIndent(did[i]!) === 0);
  const throws = latestFirst.filter((i) => i !== failing && throwPattern.test(did[i]!));
  // What the failing call read and wrote says more than a constructor, a getter or a call like it.
  const setup = earlier.filter(
    (i) =>
      !did[i]!.startsWith('new ') &&
      !propertyReadPattern.test(did[i]!) &&
      (after.length === 0 || getCallee(did[i]!) !== getCallee(did[failing]!)),
  );
  const related = findRelated(test, failing)
    .filter((i) => after.includes(i) || setup.includes(i))
    .slice(0, maxPreferredCalls);
  const described = after.filter((i) => !loggedPattern.test(did[i]!));

  selection.require(failing, test.received ? omitLongResult(did[failing]!) : did[failing]!);
  if (after.includes(throws[0]!)) selection.require(throws[0]!);
  selection.add(latestFirst.filter((i) => isUnexpectedCall(did[i]!, test)).slice(0, 1));
  const lastThrows = throws.slice(0, maxPreferredCalls);
  selection.add(lastThrows.filter((i) => i > failing));
  // A request that failed in an earlier call often only sets the scene for the failing call's own.
  if (lastThrows.some((i) => i < failing && requestPattern.test(did[i]!)))
    selection.add(after.filter((i) => requestPattern.test(did[i]!)));
  selection.add(lastThrows);
  selection.add(after.filter((i) => /^ +meanwhile /.test(did[i]!)));
  // The result can wait if the received value shows it, or if callbacks need the room.
  if (!test.compared?.startsWith('the result of') && described.length === after.length)
    selection.expand([failing], resultShare);
  selection.add(described.slice(0, 1));
  for (const i of related) selection.add([i]);
  selection.add(setup.slice(0, 1));
  selection.expand([...throws, ...related].filter((i) => i > failing));
  selection.add(described);
  selection.add(after, nestedShare);
  selection.add(setup);
  selection.add(after);
  if (setup.length === 0) selection.expand(after);
  selection.add(earlier);
  selection.expand([failing]);
  selection.add(latestFirst);
  selection.expand([...earlier, ...latestFirst]);
  if (canScroll && !after.includes(throws[0]!)) {
    for (const i of described.slice(0, defaultRows)) selection.require(i, did[i]!);
  }
  selection.fillGaps(latestFirst);
  return selection.toEntries();
}

/**
 * Returns whether the test only tried one plain function on several inputs. The earlier calls were
 * right then, and would distract from the last one.
 */
function areIndependent({ did, compared, message = '' }: CallReport): boolean {
  const callee = /^the result of (\w+)$/.exec(compared ?? '')?.[1];
  return (
    did.length > 1 &&
    findFailingCall(did) === did.length - 1 &&
    did.every((call) => getCallee(call) === callee || gapPattern.test(call)) &&
    !/^Your file remembers|changed its argument/.test(message)
  );
}

const testCallPattern = /^(new )?[A-Za-z_$][\w$.]*(\(| ->| →| =|(, [\w$. ]+)*: \d+ calls? ?)/;
/** Matches a callback with arguments, unlike a mere reading such as `clock.now()`. */
const requestPattern = /^ +your code called (?:[\w$]+\.)*(\w+)\((?!\))/;
const propertyReadPattern = /^[\w$.]+ ->/;
const throwPattern = /\b(threw|throws|(rejected|refused|fails|failed) with)\b|: [45]\d\d [A-Z]/;

/**
 * Returns the index of the call that a failure is about: the marked one, or else the test's last
 * call. In a description without code, it's the last line that isn't indented.
 */
export function findFailingCall(did: readonly string[]): number {
  const candidates = [
    did.findIndex((call) => call.includes(` (${comparedNote}`)),
    // The first difference is about the first wrong result.
    did.findIndex((call) => / \(item \[\d+\]\)/.test(call)),
    did.findLastIndex((call) => testCallPattern.test(call)),
    did.findLastIndex((call) => /^[^\s.]/.test(call)),
  ];
  return candidates.find((i) => i >= 0) ?? did.length - 1;
}

/** Returns whether the received value names a callback, as `"get leases"` does, and the expected one doesn't. */
function isUnexpectedCall(call: string, { differences = [] }: CallReport): boolean {
  const method = requestPattern.exec(call)?.[1];
  const names = (value: string | null) => value?.includes(`"${method} `);
  return (
    !!method && differences.some(({ expected, received }) => names(received) && !names(expected))
  );
}

function findRelated(
  { did, differences, expected, received }: CallReport,
  failing: number,
): number[] {
  const values = (differences ?? [{ expected, received }]).flatMap(Object.values).map(String);
  const calls = did.map((call) => omitResult(call));
  return findRelatedCalls(calls.with(failing, ''), [...values, calls[failing]!]);
}

function getCallee(call: string): string {
  return call.split('(', 1)[0]!;
}
