import { sum } from '../../platform/index.ts';
import {
  line,
  padToWidth,
  plainText,
  truncateAtWord,
  widthOf,
  wrapLine,
} from '../../text/index.ts';
import { wrapValueLines } from './wrap-value.ts';

/** The width that a report is laid out for. */
export const columns = 80;

export const labelWidth = 10;

/** Counts the rows that a terminal needs for some text. */
export function countRows(text: string): number {
  return text.split('\n').reduce((sum, row) => sum + (Math.ceil(widthOf(row) / columns) || 1), 0);
}

/** Keeps at most `maxRows` rows, ending with an ellipsis if any were dropped. */
export function truncate(rows: readonly string[], maxRows: number): string[] {
  if (rows.length <= maxRows) return [...rows];
  const last = truncateAtWord(line(`${rows[maxRows - 1]} …`), columns - 4);
  return [...rows.slice(0, maxRows - 1), plainText(last)];
}

/** Keeps at most `maxRows` rows, and takes them from the longest blocks first. */
export function truncateBlocks(blocks: readonly (readonly string[])[], maxRows: number): string[] {
  const counts = blocks.map(({ length }) => Math.min(length, maxRows));
  for (let excess = sum(counts) - maxRows; excess > 0 && Math.max(...counts) > 1; excess--)
    counts[counts.lastIndexOf(Math.max(...counts))]!--;
  return truncate(
    blocks.flatMap((rows, i) => truncate(rows, counts[i]!)),
    maxRows,
  );
}

/** Wraps text at spaces, and indents it. */
export function wrapProse(text: string, by = 2): string[] {
  return text
    ? wrapLine(line(text), columns - by).flatMap((row) => indent(plainText(row), by))
    : [];
}

/** Wraps a value between its fields. A field that's wider than a row is wrapped at spaces. */
export function wrapValue(text: string, width: number): string[] {
  return wrapValueLines(text, width).flatMap((row) => wrapRow(row, width));
}

/** Wraps a row at spaces. If it's indented, its continuation is indented further. */
export function wrapRow(row: string, width: number): string[] {
  if (widthOf(row) <= width) return [row];
  const margin = row.search(/\S|$/);
  const hang = margin > 0 ? 2 : 0;
  return wrapLine(line(row.trim()), width - margin - hang).flatMap((part, i) =>
    indent(plainText(part), margin + (i > 0 ? hang : 0)),
  );
}

/** Wraps the rows that are too wide. A command gets a row of its own, so that it can be copied. */
export function fitRows(text: string): string {
  const fit = (row: string): string[] => {
    if (widthOf(row) <= columns) return [row];
    const [label = '', ...commands] = row.split(/(?<=: |：)(?=npx course )/);
    return [...wrapRow(label.trimEnd(), columns), ...indent(commands.join(''))];
  };
  return text.split('\n').flatMap(fit).join('\n');
}

/** Wraps text in a column next to its label. */
export function labelProse(label: string, text: string): string[] {
  return wrapProse(text, 2 + labelWidth).map((row, i) =>
    i > 0 ? row : `  ${padToWidth(label, labelWidth)}${row.trim()}`,
  );
}

/** Splits text into indented rows. An empty string has none. */
export function indent(text: string, by = 2): string[] {
  return text ? text.split('\n').map((line) => ' '.repeat(by) + line) : [];
}
