import { scanTokens } from '../../text/index.ts';
import { msg } from '../../text/messages.ts';

export const unclosedBraceMessage = msg(
  'Your file has a `{` without a `}`. Going by the indentation, it opens on this line.',
);

/**
 * If a file has more `{` than `}`, returns the 1-based line of the first block whose `}` is indented
 * less than its start. The compiler only notices at the next declaration, which may be ours.
 */
export function findUnclosedBrace(source: string): number | undefined {
  const lines = source.split('\n');
  const getLine = (offset: number): number => source.slice(0, offset).split('\n').length;
  const getIndent = (line: number): number => lines[line - 1]!.search(/\S/);
  const open: number[] = [];
  let suspect: number | undefined;
  for (const { kind, text, offset } of scanTokens(source)) {
    if (kind !== 'punctuation') continue;
    if (text === '{') open.push(getLine(offset));
    if (text !== '}') continue;
    const start = open.pop();
    if (start === undefined) return undefined;
    // A block may start on the indented last line of a long condition.
    const isWrapped = /^\s*(?!(?:if|for|while|else|try|switch)\b)[^(]*\) \{$/.test(
      lines[start - 1]!,
    );
    if (!isWrapped && getIndent(getLine(offset)) < getIndent(start)) suspect ??= start;
  }
  return open.length > 0 ? (suspect ?? open.at(-1)) : undefined;
}
