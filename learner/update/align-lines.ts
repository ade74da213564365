import { diffArrays } from 'diff';
import { type CodeToken, listCodeTokens } from '../../text/index.ts';

/** How many lines stand before the same place in two texts. */
type Cut = readonly [number, number];

/** The places at which the same code begins or ends a line in both texts, however each is formatted, from their start to their end. */
export function alignLines(before: readonly string[], after: readonly string[]): Cut[] {
  const [all, allFresh] = [listCodeTokens(before.join('\n')), listCodeTokens(after.join('\n'))];
  const [old, fresh] = [all.filter(isCode), allFresh.filter(isCode)];
  const cuts: Cut[] = [[0, 0]];
  let [at, to] = [0, 0];
  for (const { added, removed, count } of diffArrays(textsOf(old), textsOf(fresh))) {
    for (let step = 0; step < count && !added && !removed; step++) {
      const [one, other] = [at + step, to + step];
      const isAtEdge = (side: number) =>
        old[one + side]?.line !== old[one]!.line &&
        fresh[other + side]?.line !== fresh[other]!.line;
      if (isAtEdge(-1)) cuts.push([old[one]!.line, fresh[other]!.line]);
      if (isAtEdge(1)) cuts.push([old[one]!.line + 1, fresh[other]!.line + 1]);
    }
    if (!added) at += count;
    if (!removed) to += count;
  }
  // A formatter can add parentheses around several lines: these belong together.
  const whole = cuts.filter(([one, other]) => countOpen(all, one) === countOpen(allFresh, other));
  return [...whole, [before.length, after.length]];
}

function isCode({ isStyle }: CodeToken): boolean {
  return !isStyle;
}

/** How many parentheses are open where a line begins. */
function countOpen(tokens: readonly CodeToken[], line: number): number {
  const count = (sign: string) =>
    tokens.filter((one) => one.line < line && one.text === sign).length;
  return count('(') - count(')');
}

function textsOf(tokens: readonly CodeToken[]): string[] {
  return tokens.map(({ text }) => text);
}
