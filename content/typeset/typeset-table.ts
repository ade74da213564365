import { sum } from '../../platform/index.ts';
import {
  fitLine,
  type Line,
  line,
  lineWidth,
  span,
  withStyle,
  wrapLine,
} from '../../text/index.ts';
import type { Align, Block } from './block.ts';
import { getGlyphs, type TypesetOptions } from './typeset-options.ts';
import { addPlainTextMarkup } from './typeset-text.ts';

type Table = Extract<Block, { kind: 'table' }>;

const minColumnWidth = 6;

/** Lays out a table sized to its content. If it doesn't fit, the widest columns wrap. */
export function typesetTable({ header, rows, align }: Table, options: TypesetOptions): Line[] {
  const { gap, rule, junction } = getGlyphs(options);
  const [titles = [], ...cells] = [header, ...rows].map((row) =>
    row.map((cell) => addPlainTextMarkup(cell, options)),
  );
  const widths = columnWidths([titles, ...cells], options.width, gap.length);
  const draw = (row: readonly Line[]) => rowLines(row, widths, align, span(gap, 'border'));
  const drawn = cells.map(draw);
  const separateRows = drawn.some((lines) => lines.length > 1) && !options.printed;
  return [
    ...draw(titles.map((cell) => withStyle(cell, 'strong'))),
    line(widths.map((width) => rule.repeat(width)).join(junction), 'border'),
    ...drawn.flatMap((lines, index) => [...(separateRows && index > 0 ? draw([]) : []), ...lines]),
  ];
}

/**
 * Sizes each column to its widest cell, then repeatedly shrinks the widest column until the table
 * fits.
 */
function columnWidths(rows: readonly (readonly Line[])[], width: number, gap: number): number[] {
  const widths = rows[0]!.map((_, column) =>
    Math.max(...rows.map((row) => lineWidth(row[column] ?? []))),
  );
  const availableWidth = width - gap * (widths.length - 1);
  while (sum(widths) > availableWidth && Math.max(...widths) > minColumnWidth)
    widths[widths.indexOf(Math.max(...widths))]! -= 1;
  return widths;
}

function rowLines(
  cells: readonly Line[],
  widths: readonly number[],
  align: readonly Align[],
  gap: Line[number],
): Line[] {
  const wrapped = widths.map((width, column) => wrapLine(cells[column] ?? [], width));
  const height = Math.max(...wrapped.map((lines) => lines.length));
  return Array.from({ length: height }, (_, row) =>
    wrapped.flatMap((lines, column) => [
      ...(column > 0 ? [gap] : []),
      ...alignText(lines[row] ?? [], widths[column]!, align[column] ?? 'left'),
    ]),
  );
}

function alignText(text: Line, width: number, align: Align): Line {
  const padding = width - lineWidth(text);
  if (align === 'left' || padding <= 0) return fitLine(text, width);
  const before = align === 'right' ? padding : Math.floor(padding / 2);
  return fitLine([span(' '.repeat(before)), ...text], width);
}
