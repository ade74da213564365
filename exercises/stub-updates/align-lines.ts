import { diffArrays } from 'diff';
import { type CodeToken, listCodeTokens } from '../../text/index.ts';

/** Corresponding line boundaries in two texts, as the number of preceding lines in each. */
type Cut = readonly [number, number];

/**
 * Returns, in order, the points where the same code starts or ends a line in both texts, regardless
 * of formatting. The start and end of the texts are included.
 */
export function alignLines(before: readonly string[], after: readonly string[]): Cut[] {
  const [oldTokens, newTokens] = [
    listCodeTokens(before.join('\n')),
    listCodeTokens(after.join('\n')),
  ];
  const [oldCode, newCode] = [oldTokens.filter(isCode), newTokens.filter(isCode)];
  const cuts: Cut[] = [[0, 0]];
  let [oldOffset, newOffset] = [0, 0];
  for (const { added, removed, count } of diffArrays(textsOf(oldCode), textsOf(newCode))) {
    for (let step = 0; step < count && !added && !removed; step++) {
      const [oldIndex, newIndex] = [oldOffset + step, newOffset + step];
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
  const balanced = cuts.filter(
    ([oldIndex, newIndex]) =>
      countOpenParens(oldTokens, oldIndex) === countOpenParens(newTokens, newIndex),
  );
  return [...balanced, [before.length, after.length]];
}

function isCode({ isFormatting }: CodeToken): boolean {
  return !isFormatting;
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
