import { wrapValueLine } from '../../../../../grader/index.ts';
import type { TextStyle } from '../../../../../text/index.ts';
import {
  indentLines,
  type Line,
  line,
  padToWidth,
  plainText,
  type Span,
  span,
  truncateAtWord,
  wrapLine,
} from '../../../../../text/index.ts';

/** The width of the label column in a failure. */
export const labelWidth = 10;

/** Renders a label in its own column, with the text next to it. */
export function labelLines(label: string, lines: readonly Line[], as?: TextStyle): Line[] {
  const text = lines.map((row) =>
    as ? row.map((part): Span => ({ ...part, as: [as, ...(part.as ?? [])] })) : row,
  );
  return indentLines(text, line(padToWidth(label, labelWidth), 'muted'));
}

/** Wraps prose from a result record. An empty string produces no rows. */
export function wrapRecordText(text: string, width: number): Line[] {
  return text ? wrapLine([span(replaceTabs(text.trimEnd()))], width) : [];
}

/** Wraps a value or call from a result record, breaking between fields. */
export function wrapValueText(text: string, width: number): Line[] {
  const lines = replaceTabs(text.trimEnd()).split('\n');
  return lines.flatMap((each) => wrapValue(line(each), width));
}

/**
 * Wraps one styled line of a value between its fields. A field that is wider than a row is wrapped
 * like prose.
 */
export function wrapValue(spans: Line, width: number): Line[] {
  return wrapValueLine(plainText(spans), width).flatMap(({ from, to, indent }) =>
    indentLines(wrapLine(sliceLine(spans, from, to), width - indent), ' '.repeat(indent)),
  );
}

/** Slices a line by character offsets, keeping its styles. */
export function sliceLine(spans: Line, from: number, to: number): Line {
  let end = 0;
  return spans.flatMap((part) => {
    const start = end;
    end += part.text.length;
    const text = part.text.slice(Math.max(0, from - start), Math.max(0, to - start));
    return text ? [{ ...part, text }] : [];
  });
}

/** Keeps at most `maxRows` rows, ending with an ellipsis if any were dropped. */
export function truncateRows(rows: readonly Line[], maxRows: number, width: number): Line[] {
  if (rows.length <= maxRows) return [...rows];
  return [
    ...rows.slice(0, maxRows - 1),
    truncateAtWord([...rows[maxRows - 1]!, span(' …', 'muted')], width),
  ];
}

/** Expands tabs and removes carriage returns, which have no fixed width. */
export function replaceTabs(text: string): string {
  return text.replaceAll('\t', '  ').replaceAll('\r', '');
}
