import { callWidth } from '../verdict/short-form/doc.ts';

/** A call to show in a failure, or the number of calls omitted at this position. */
export type CallEntry = string | number;

/** The row budget for all calls. A smaller screen omits more. */
const maxRows = 10;

/** The rows reserved for other calls, however long the last call is. */
const minRowsForOthers = 4;

/**
 * The share of rows that calls made by the learner's code get before the test's earlier calls are
 * added.
 */
const nestedShare = 0.6;

/**
 * Shortens a test's call log to fit the row budget. The test's last call is always kept, because
 * the failure is about it. As space allows, this adds the calls that the learner's code made during
 * it, and the test's earlier calls. Results are dropped first.
 */
export function chooseCalls(calls: readonly string[]): CallEntry[] {
  if (calls.length === 0) return [];
  const last = Math.max(0, calls.findLastIndex(isTestCall));
  const indexes = calls.map((_, i) => i).reverse();
  const [nested, before] = [indexes.filter((i) => i > last), indexes.filter((i) => i < last)];
  const selection = new CallSelection(calls, last);
  selection.add(nested, nestedShare);
  selection.add(before.filter((i) => isTestCall(calls[i]!)));
  selection.add(nested);
  selection.add(before);
  const chosen = selection.withResults();
  return mergeGaps(calls.map((call, i) => chosen.get(i) ?? countCalls(call)));
}

/** The calls selected so far and the rows that remain. */
class CallSelection {
  private readonly chosen = new Map<number, string>();
  private rowsLeft: number;

  constructor(
    private readonly calls: readonly string[],
    last: number,
  ) {
    this.chosen.set(last, calls[last]!);
    this.rowsLeft = Math.max(minRowsForOthers, maxRows - countRows(calls[last]!));
  }

  /** Adds calls, without their results, until this share of the remaining rows is used. */
  add(indexes: readonly number[], share = 1): void {
    const reserved = this.rowsLeft * (1 - share);
    for (const i of indexes.filter((index) => !this.chosen.has(index))) {
      const call = omitResult(this.calls[i]!);
      if (this.rowsLeft - countRows(call) < reserved) return;
      this.chosen.set(i, call);
      this.rowsLeft -= countRows(call);
    }
  }

  /**
   * Returns the selected calls with as many results as still fit, starting with those of the test's
   * own calls.
   */
  withResults(): ReadonlyMap<number, string> {
    const indexes = [...this.chosen.keys()];
    const testCalls = indexes.filter((i) => isTestCall(this.calls[i]!));
    for (const i of new Set([...testCalls, ...indexes])) {
      const extraRows = countRows(this.calls[i]!) - countRows(this.chosen.get(i)!);
      if (extraRows > this.rowsLeft) continue;
      this.chosen.set(i, this.calls[i]!);
      this.rowsLeft -= extraRows;
    }
    return this.chosen;
  }
}

function countRows(call: string): number {
  return call.split('\n').reduce((sum, line) => sum + Math.ceil(line.length / callWidth), 0);
}

/**
 * Replaces a call's result with `...`. The result is at the end of a one-line call, or in the last
 * lines of a longer one.
 */
function omitResult(call: string): string {
  if (!call.includes('\n')) return call.replace(/\) -> (?!threw ).*$/, ') -> ...');
  if (/^.*\) -> \[\n/.test(call)) return call.replace(/\[\n.*/s, '...');
  const [invocation = '', result] = call.split(/\n +-> (?!threw )/);
  return result === undefined ? call : invocation.replace(/\)$/m, ') -> ...');
}

/**
 * Nested calls are indented, and a line starting with dots counts calls that were already omitted.
 */
function isTestCall(call: string): boolean {
  return /^[^\s.]/.test(call);
}

const gapPattern = /^\.\.\. (\d+) (?:more|earlier)/;
const repeatPattern = / \((\d+) times\)$/m;

/** Returns how many calls an entry represents. */
export function countCalls(call: CallEntry): number {
  return typeof call === 'number'
    ? call
    : Number((gapPattern.exec(call) ?? repeatPattern.exec(call))?.[1] ?? 1);
}

/** Merges adjacent gaps into one count, including gaps that were already in the log. */
function mergeGaps(entries: readonly CallEntry[]): CallEntry[] {
  const joined: CallEntry[] = [];
  for (const call of entries) {
    const previous = joined.at(-1);
    const isGap = typeof call === 'number' || gapPattern.test(call);
    const wasGap =
      typeof previous === 'number' || (previous !== undefined && gapPattern.test(previous));
    if (isGap && wasGap) joined[joined.length - 1] = countCalls(previous) + countCalls(call);
    else joined.push(call);
  }
  return joined;
}
