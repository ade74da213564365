import { diffArrays } from 'diff';
import { type CodeToken, listCodeTokens } from '../../text/index.ts';

/** Corresponding line boundaries in two texts, as the number of preceding lines in each. */
type Cut = readonly [number, number];

/** A range of lines in the old text, and its counterpart in the new one. The ends are exclusive. */
interface Section {
  readonly start: number;
  readonly end: number;
  readonly newStart: number;
  readonly newEnd: number;
  /** Whether both have the same code. Out of context, a line of a template would look like code. */
  readonly isSame: boolean;
}

/** Splits two texts wherever the same code starts or ends a line in both, however it's formatted. */
export function alignLines(before: readonly string[], after: readonly string[]): Section[] {
  const oldTokens = listCodeTokens(before.join('\n'));
  const newTokens = listCodeTokens(after.join('\n'));
  const cuts: Cut[] = [...findCuts(oldTokens, newTokens), [before.length, after.length]];
  return cuts.slice(1).map(([end, newEnd], index) => {
    const [start, newStart] = cuts[index]!;
    const isSame = joinCode(oldTokens, start, end) === joinCode(newTokens, newStart, newEnd);
    return { start, end, newStart, newEnd, isSame };
  });
}

function joinCode(tokens: readonly CodeToken[], start: number, end: number): string {
  return textsOf(
    tokens.filter((token) => !token.isFormatting && token.line >= start && token.line < end),
  ).join('\n');
}

function findCuts(oldTokens: readonly CodeToken[], newTokens: readonly CodeToken[]): Cut[] {
  const oldCode = oldTokens.filter(isAnchor);
  const newCode = newTokens.filter(isAnchor);
  const cuts: Cut[] = [[0, 0]];
  let oldOffset = 0;
  let newOffset = 0;
  for (const { added, removed, count } of diffArrays(textsOf(oldCode), textsOf(newCode))) {
    for (let step = 0; step < count && !added && !removed; step++) {
      const oldIndex = oldOffset + step;
      const newIndex = newOffset + step;
      const isAtEdge = (side: number) =>
        oldCode[oldIndex + side]?.line !== oldCode[oldIndex]!.line &&
        newCode[newIndex + side]?.line !== newCode[newIndex]!.line;
      if (isAtEdge(-1)) cuts.push([oldCode[oldIndex]!.line, newCode[newIndex]!.line]);
      if (isAtEdge(1)) cuts.push([oldCode[oldIndex]!.line + 1, newCode[newIndex]!.line + 1]);
    }
    if (!added) oldOffset += count;
    if (!removed) newOffset += count;
  }
  // A formatter may wrap several lines in parentheses, so don't cut inside those.
  return cuts.filter(
    ([oldIndex, newIndex]) =>
      countOpenParens(oldTokens, oldIndex) === countOpenParens(newTokens, newIndex),
  );
}

/** Any `)` matches any other, and a formatter often moves it to a line of its own. */
function isAnchor({ text, isFormatting }: CodeToken): boolean {
  return !isFormatting && text !== ')' && text !== ',';
}

/** Counts the parentheses that are open at the start of a line. */
function countOpenParens(tokens: readonly CodeToken[], line: number): number {
  const count = (paren: string) =>
    tokens.filter((token) => token.line < line && token.text === paren).length;
  return count('(') - count(')');
}

function textsOf(tokens: readonly CodeToken[]): string[] {
  return tokens.map(({ text }) => text);
}
