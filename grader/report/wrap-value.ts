import { widthOf } from '../../text/index.ts';

/** One row of a wrapped line: the characters `from` to `to`, indented by `indent` columns. */
export interface WrappedRow {
  readonly from: number;
  readonly to: number;
  readonly indent: number;
}

/** A position where a new row can start. Shallower ones are preferred. */
interface BreakPoint {
  readonly at: number;
  readonly depth: number;
  /** True if it directly follows an opening bracket. */
  readonly opens: boolean;
}

/**
 * Wraps a printed value or call between its fields, outermost first, and indents nested fields. A
 * field with no break point stays on one row, even if it exceeds `width`.
 */
export function wrapValueLine(text: string, width: number): WrappedRow[] {
  const margin = text.length - text.trimStart().length;
  const starts = [{ from: margin, indent: margin }];
  const fits = (to: number, { from, indent } = starts.at(-1)!) =>
    indent + widthOf(text.slice(from, to).trimEnd()) <= width;

  const layOut = (breakPoints: readonly BreakPoint[], to: number, minIndent: number): void => {
    if (fits(to) || breakPoints.length === 0) return;
    const indent = Math.min(Math.max(minIndent, starts.at(-1)!.indent + 2), Math.floor(width / 3));
    const pieces = splitAtOutermost(breakPoints, to);
    let rowsBefore = starts.length;
    for (const { breakPoint, inside, end } of pieces) {
      const start = breakPoint && { from: breakPoint.at, indent };
      const fitsOnCurrentRow = starts.length === rowsBefore && fits(end);
      const hugsBracket = breakPoint?.opens && inside[0] && fits(inside[0].at) && !fits(end, start);
      if (start && !fitsOnCurrentRow && !hugsBracket) starts.push(start);
      rowsBefore = starts.length;
      // A field's contents are indented further than its siblings.
      layOut(inside, end, breakPoint && pieces.length > 2 ? indent + 2 : indent);
    }
  };

  layOut(findBreakPoints(text), text.length, 0);
  return starts.map((start, i) => {
    const row = text.slice(start.from, starts[i + 1]?.from).trimEnd();
    return { ...start, to: start.from + row.length };
  });
}

/**
 * Splits at the outermost break points. Each piece has its leading break point, those inside it,
 * and its end offset.
 */
function splitAtOutermost(breakPoints: readonly BreakPoint[], to: number) {
  const minDepth = Math.min(...breakPoints.map(({ depth }) => depth));
  const cuts = breakPoints.flatMap(({ depth }, i) => (depth === minDepth ? [i] : []));
  return [-1, ...cuts].map((cut, i) => ({
    breakPoint: breakPoints[cut],
    inside: breakPoints.slice(cut + 1, cuts[i]),
    end: breakPoints[cuts[i] ?? -1]?.at ?? to,
  }));
}

// An error's message is prose, so its commas and brackets don't separate fields.
const tokens =
  /"(?:[^"\\]|\\.)*"|\bthrew\b.*|\(\)|\[\w*\]|\{\}|[([{] ?|[)\]}]|[,;] |(?<= )(?:->|→)/g;

function findBreakPoints(text: string): BreakPoint[] {
  const breakPoints: BreakPoint[] = [];
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(tokens)) {
    const after = index + token.length;
    if (/^[([{] ?$/.test(token)) breakPoints.push({ at: after, depth: ++depth, opens: true });
    else if (/^[)\]}]/.test(token)) depth--;
    else if (/^[,;]/.test(token)) breakPoints.push({ at: after, depth, opens: false });
    else if (/^[-→]/.test(token)) breakPoints.push({ at: index, depth: depth - 0.5, opens: false });
  }
  // A parenthesis after a space starts an annotation, which stays on the same row as the word
  // before it.
  return breakPoints.filter(({ at, opens }) => !(opens && text.startsWith(' (', at - 2)));
}

/** Wraps each line of `text` with `wrapValueLine` and returns the rows as strings. */
export function wrapValueLines(text: string, width: number): string[] {
  return text
    .split('\n')
    .flatMap((line) =>
      wrapValueLine(line, width).map(
        ({ from, to, indent }) => ' '.repeat(indent) + line.slice(from, to),
      ),
    );
}
