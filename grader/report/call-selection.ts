import { comparedNote } from '../boundary/logged-call.ts';
import { wrapValueLines } from './wrap-value.ts';

/** A call to show in a failure, or the number of calls omitted at this position. */
export type CallEntry = string | number;

/** Matches the call log's lines about callbacks, as opposed to a suite's own description. */
export const loggedPattern = /^ +(your code called|meanwhile|result of) |^During a series/;

/** The calls selected so far, each in its short or full form. */
export class CallSelection {
  private chosen = new Map<number, string>();
  private readonly rowCounts = new Map<string, number>();

  constructor(
    private readonly calls: readonly string[],
    private readonly width: number,
    private readonly maxRows: number,
  ) {}

  /** Adds a call and the entries that it's nested in, whether they fit or not. */
  require(index: number, text = shorten(this.calls[index]!)): void {
    this.chosen.set(index, text);
    const indent = getIndent(text);
    const parent = this.calls.findLastIndex(
      (call, i) => i < index && getIndent(call) < indent && !gapPattern.test(call),
    );
    if (parent >= 0 && !this.chosen.has(parent)) this.require(parent);
  }

  /** Adds calls in their short form, until this share of the remaining rows is used. */
  add(indexes: readonly number[], share = 1): void {
    const limit = this.getLimit(share);
    for (const i of indexes) {
      if (this.chosen.has(i) || this.attempt(limit, i)) continue;
      const call = shorten(this.calls[i]!);
      if (!loggedPattern.test(call) || !this.attempt(limit, i, omitArguments(call))) return;
    }
  }

  /** Restores the full form of those selected calls that there is room for. */
  expand(indexes: readonly number[], share = 1): void {
    for (const i of indexes) {
      if (this.chosen.has(i)) this.attempt(this.getLimit(share), i, this.calls[i]);
    }
  }

  /** Adds the calls that take no more room than the count that would replace them. */
  fillGaps(indexes: readonly number[]): void {
    const isBetweenChosen = (i: number) =>
      [i - 1, i + 1].every((each) => this.chosen.has(each) || !(each in this.calls));
    for (const i of indexes.filter(isBetweenChosen)) {
      this.add([i], 0);
      this.expand([i], 0);
    }
  }

  toEntries(): CallEntry[] {
    const entries = this.calls.map((call, i) =>
      gapPattern.test(call) ? call : (this.chosen.get(i) ?? countCalls(call)),
    );
    const merged = mergeGaps(entries);
    return this.skipsConstructor() ? merged.slice(1) : merged;
  }

  /** A constructor without arguments says nothing, so its omission isn't worth a row. */
  private skipsConstructor(): boolean {
    return !this.chosen.has(0) && this.chosen.has(1) && /^new \w+\(\)$/.test(this.calls[0]!);
  }

  private attempt(limit: number, index: number, text?: string): boolean {
    const previous = new Map(this.chosen);
    this.require(index, text);
    const fits = this.countUsedRows() <= limit;
    if (!fits) this.chosen = previous;
    return fits;
  }

  private getLimit(share: number): number {
    const used = this.countUsedRows();
    return used + Math.max(0, this.maxRows - used) * share;
  }

  private countUsedRows(): number {
    let rows = this.chosen.has(0) || this.skipsConstructor() ? 0 : 1;
    for (const [i, text] of this.chosen) {
      if (!this.rowCounts.has(text)) this.rowCounts.set(text, countRows(text, this.width));
      const isBeforeGap = i + 1 < this.calls.length && !this.chosen.has(i + 1);
      rows += this.rowCounts.get(text)! + (isBeforeGap ? 1 : 0);
    }
    return rows;
  }
}

export function countRows(call: string, width: number): number {
  return wrapValueLines(call, width).reduce(
    (sum, row) => sum + Math.max(1, Math.ceil(row.length / width)),
    0,
  );
}

export function getIndent(call: string): number {
  return call.search(/\S|$/);
}

/** Drops a call's long result or, if it threw, its long arguments. */
function shorten(call: string): string {
  return call.includes(') -> threw ') ? omitArguments(call) : omitLongResult(call);
}

/** Keeps a result such as `false` or `{ succeeded: true }`, which takes little more room than `...`. */
export function omitLongResult(call: string): string {
  const [, result] = /(?:\)|\n +) -> (.{1,36})$/m.exec(call.replace(notesPattern, '')) ?? [];
  const isWhole = result !== undefined && !/[[{(,]$/.test(result);
  return omitResult(call, isWhole ? result : '...');
}

/** Reduces a call whose arguments span several lines to one: `client.update("pods", ...)`. */
function omitArguments(call: string): string {
  const [, start, first] = /^(.*?\((?!\)))("[^"\n]*",)?.*\n/.exec(call) ?? [];
  const [ending = ''] = /(?<=\)) -> .*/.exec(call) ?? [];
  return start ? `${start}${first ? `${first} ` : ''}...)${ending}` : call;
}

/**
 * Replaces a call's result with `...`. The result is at the end of a one-line call, or in the last
 * lines of a longer one.
 */
export function omitResult(call: string, replacement = '...'): string {
  const [, invocation] =
    /^(.*?\)) -> (?!threw |throws )(?:.*$|\[\n)/.exec(call) ??
    /^(.*?)\n +-> (?!threw |throws )/s.exec(call) ??
    [];
  if (invocation === undefined) return call;
  const [notes = ''] = notesPattern.exec(call) ?? [];
  // The arguments end on the first line on which all parentheses are closed.
  const lines = invocation.replace(notes, '').split('\n');
  const end = lines.findIndex((_, i) => isBalanced(lines.slice(0, i + 1).join()));
  return lines.with(end, `${lines.at(end)} -> ${replacement}${notes}`).join('\n');
}

function isBalanced(code: string): boolean {
  return code.split('(').length === code.split(')').length;
}

const notesPattern = new RegExp(
  String.raw`(?: \((?:\d+ times|(?:call|item|made|${comparedNote})\b[^():]*)\))+(?=$| -> \[$)`,
  'm',
);
export const gapPattern = /^\.\.\. (\d+) (?:more|earlier)/;
const repeatPattern = / \((\d+) times\)$/m;

/** Returns how many calls an entry represents. */
function countCalls(call: CallEntry): number {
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
