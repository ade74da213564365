import { wrapValueLine } from '../../../../../grader/index.ts';
import type { Meaning } from '../../../../../text/index.ts';
import {
  cutAtWord,
  indentLines,
  type Line,
  line,
  plainText,
  type Span,
  span,
  wrapLine,
} from '../../../../../text/index.ts';

/** Columns of the labels beside a remark's texts. */
export const labelWidth = 10;

/** A label in its own column, the text beside it. */
export function labelLines(label: string, lines: readonly Line[], as?: Meaning): Line[] {
  const text = lines.map((row) =>
    as ? row.map((part): Span => ({ ...part, as: [as, ...(part.as ?? [])] })) : row,
  );
  return indentLines(text, line(label.padEnd(labelWidth), 'muted'));
}

/** A text of the record, wrapped; an empty one has no rows. */
export function wrapRecordText(text: string, width: number): Line[] {
  return text ? wrapLine([span(replaceTabs(text.trimEnd()))], width) : [];
}

/** A value or a call of the record, broken between its fields. */
export function wrapValueText(text: string, width: number): Line[] {
  const lines = replaceTabs(text.trimEnd()).split('\n');
  return lines.flatMap((each) => wrapValue(line(each), width));
}

/** The same for one line that has looks. A field that is wider than a row is wrapped as prose. */
export function wrapValue(spans: Line, width: number): Line[] {
  return wrapValueLine(plainText(spans), width).flatMap(({ from, to, indent }) =>
    indentLines(wrapLine(sliceLine(spans, from, to), width - indent), ' '.repeat(indent)),
  );
}

/** The characters `from` to `to` of a line, with their looks. */
export function sliceLine(spans: Line, from: number, to: number): Line {
  let end = 0;
  return spans.flatMap((part) => {
    const start = end;
    end += part.text.length;
    const text = part.text.slice(Math.max(0, from - start), Math.max(0, to - start));
    return text ? [{ ...part, text }] : [];
  });
}

/** The first rows of a text, with an ellipsis where it goes on. */
export function cutRows(rows: readonly Line[], most: number, width: number): Line[] {
  if (rows.length <= most) return [...rows];
  return [...rows.slice(0, most - 1), cutAtWord([...rows[most - 1]!, span(' …', 'muted')], width)];
}

/** Tabs and returns take no columns that can be counted. */
export function replaceTabs(text: string): string {
  return text.replaceAll('\t', '  ').replaceAll('\r', '');
}
