import { indentLines, type Line, line } from './line.ts';
import { wrapLine } from './wrap.ts';

/**
 * Formats sentences as a numbered list that starts at `first`, with the numbers right-aligned in
 * `digits` columns.
 */
export function numberLines(
  sentences: readonly string[],
  width: number,
  { first = 1, digits = String(sentences.length).length } = {},
): Line[] {
  return sentences.flatMap((sentence, index) => {
    const mark = `${String(first + index).padStart(digits)}. `;
    return indentLines(wrapLine(line(sentence), width - mark.length), line(mark, 'muted'));
  });
}
