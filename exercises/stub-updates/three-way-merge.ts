import { isSameCode } from '../../text/index.ts';
import { alignLines } from './align-lines.ts';
import { applyChanges, computeLineChanges, type LineChange, splitLines } from './line-changes.ts';

/** The merged text, or the conflicting line ranges in the learner's text. */
export type MergeResult =
  | { readonly kind: 'merged'; readonly text: string }
  | { readonly kind: 'conflict'; readonly lines: readonly LineRange[] };

/** An inclusive, 1-based range of lines. */
export interface LineRange {
  readonly first: number;
  readonly last: number;
}

/**
 * Merges the changes from `base` to `theirs` into `mine`, keeping the line endings of `mine`.
 * Changes to the same or adjacent lines conflict unless they're identical. Formatting-only changes
 * never conflict, and yield to real edits.
 */
export function mergeThreeWay(base: string, mine: string, theirs: string): MergeResult {
  const [baseLines, myLines, theirLines] = [base, mine, theirs].map(splitLines) as [
    string[],
    string[],
    string[],
  ];
  let myChanges = computeLineChanges(baseLines, myLines);
  let theirChanges = computeLineChanges(baseLines, theirLines);
  if (myChanges.some((change) => theirChanges.some((other) => collides(change, other))))
    [myChanges, theirChanges] = [
      splitChanges(baseLines, myLines),
      splitChanges(baseLines, theirLines).filter(isEdit),
    ];
  const conflicts = myChanges.filter(
    (change) => isEdit(change) && theirChanges.some((other) => collides(change, other)),
  );
  if (conflicts.length > 0)
    return { kind: 'conflict', lines: conflicts.map((change) => getLineRange(change, myChanges)) };
  const retained = myChanges.filter(
    (change) => isEdit(change) || !theirChanges.some((other) => touches(change, other)),
  );
  const merged = applyChanges(baseLines, orderChanges([...retained, ...theirChanges]));
  return { kind: 'merged', text: merged.join(mine.includes('\r\n') ? '\r\n' : '\n') };
}

/** Computes finer-grained changes, separating real edits from the reformatted lines around them. */
function splitChanges(before: readonly string[], after: readonly string[]): LineChange[] {
  return alignLines(before, after).flatMap(
    ({ start, end, newStart, newEnd, isSame }): LineChange[] => {
      const oldLines = before.slice(start, end);
      const lines = after.slice(newStart, newEnd);
      if (
        oldLines.length === lines.length &&
        oldLines.every((line, offset) => line === lines[offset])
      )
        return [];
      if (isSame && oldLines.join('').trim() !== '')
        return [{ start, end, lines, isFormatting: true }];
      return computeLineChanges(oldLines, lines).map((change) => ({
        ...change,
        start: start + change.start,
        end: start + change.end,
      }));
    },
  );
}

function isEdit({ isFormatting }: LineChange): boolean {
  return !isFormatting;
}

function touches(a: LineChange, b: LineChange): boolean {
  return a.start <= b.end && b.start <= a.end;
}

function collides(a: LineChange, b: LineChange): boolean {
  return touches(a, b) && !isSameChange(a, b);
}

function isSameChange(a: LineChange, b: LineChange): boolean {
  return (
    a.start === b.start &&
    a.end === b.end &&
    a.lines.length === b.lines.length &&
    isSameCode(a.lines.join('\n'), b.lines.join('\n'))
  );
}

/** Sorts changes by position, dropping duplicates that both sides made. */
function orderChanges(changes: readonly LineChange[]): LineChange[] {
  const sorted = [...changes].sort((a, b) => a.start - b.start || a.end - b.end);
  return sorted.filter((change, index) => {
    const before = sorted[index - 1];
    return !before || !isSameChange(before, change);
  });
}

/** Returns the line range that one of the learner's changes occupies in their text. */
function getLineRange(change: LineChange, myChanges: readonly LineChange[]): LineRange {
  const before = myChanges.slice(0, myChanges.indexOf(change));
  const shift = before.reduce(
    (sum, { start, end, lines }) => sum + lines.length - (end - start),
    0,
  );
  const first = change.start + shift + 1;
  return { first, last: Math.max(first, first + change.lines.length - 1) };
}
