import { isSameCode } from '../../text/index.ts';
import { alignLines } from './align-lines.ts';
import { applyChanges, type Change, changesOf, linesOf } from './line-changes.ts';

/** The text that holds both sides' changes, or where in the learner's text both change the same lines. */
export type Merge =
  | { readonly kind: 'merged'; readonly text: string }
  | { readonly kind: 'conflict'; readonly lines: readonly LineRange[] };

/** Lines of a file, both ends included, counted from 1. */
export interface LineRange {
  readonly first: number;
  readonly last: number;
}

/**
 * Brings what changed from `base` to `theirs` into `mine`. Changes that touch the same or neighboring lines are a
 * conflict, unless both sides made the same one. A line that was only formatted is no change beside another.
 * Line ends are as in `mine`.
 */
export function mergeThreeWay(base: string, mine: string, theirs: string): Merge {
  const [old, own, fresh] = [base, mine, theirs].map(linesOf) as [string[], string[], string[]];
  let [ours, news] = [changesOf(old, own), changesOf(old, fresh)];
  if (ours.some((change) => news.some((other) => doCollide(change, other))))
    [ours, news] = [splitChanges(old, own), splitChanges(old, fresh).filter(isEdit)];
  const conflicts = ours.filter(
    (change) => isEdit(change) && news.some((other) => doCollide(change, other)),
  );
  if (conflicts.length > 0)
    return { kind: 'conflict', lines: conflicts.map((change) => placeIn(change, ours)) };
  const kept = ours.filter(
    (change) => isEdit(change) || !news.some((other) => doTouch(change, other)),
  );
  const merged = applyChanges(old, orderChanges([...kept, ...news]));
  return { kind: 'merged', text: merged.join(mine.includes('\r\n') ? '\r\n' : '\n') };
}

/** The same changes in smaller pieces, so that an edit stands apart from the formatted lines around it. */
function splitChanges(before: readonly string[], after: readonly string[]): Change[] {
  const cuts = alignLines(before, after);
  return cuts.slice(1).flatMap(([end, to], index): Change[] => {
    const [start, from] = cuts[index]!;
    const [old, lines] = [before.slice(start, end), after.slice(from, to)];
    if (old.length === lines.length && old.every((line, at) => line === lines[at])) return [];
    if (old.join('').trim() !== '' && isSameCode(old.join('\n'), lines.join('\n')))
      return [{ start, end, lines, isFormatting: true }];
    return changesOf(old, lines).map((one) => ({
      ...one,
      start: start + one.start,
      end: start + one.end,
    }));
  });
}

function isEdit({ isFormatting }: Change): boolean {
  return !isFormatting;
}

function doTouch(a: Change, b: Change): boolean {
  return a.start <= b.end && b.start <= a.end;
}

function doCollide(a: Change, b: Change): boolean {
  return doTouch(a, b) && !isSame(a, b);
}

function isSame(a: Change, b: Change): boolean {
  return (
    a.start === b.start &&
    a.end === b.end &&
    a.lines.length === b.lines.length &&
    isSameCode(a.lines.join('\n'), b.lines.join('\n'))
  );
}

/** In the base's order, what both sides made only once. */
function orderChanges(changes: readonly Change[]): Change[] {
  const sorted = [...changes].sort((a, b) => a.start - b.start || a.end - b.end);
  return sorted.filter((change, index) => {
    const before = sorted[index - 1];
    return !before || !isSame(before, change);
  });
}

/** Where a change of the learner's stands in the learner's text. */
function placeIn(change: Change, ours: readonly Change[]): LineRange {
  const before = ours.slice(0, ours.indexOf(change));
  const shift = before.reduce(
    (sum, { start, end, lines }) => sum + lines.length - (end - start),
    0,
  );
  const first = change.start + shift + 1;
  return { first, last: Math.max(first, first + change.lines.length - 1) };
}
