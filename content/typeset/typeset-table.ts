import { sum } from '../../platform/index.ts';
import { fillLine, type Line, line, lineWidth, meaning, span, wrapLine } from '../../text/index.ts';
import type { Align, Block } from './block.ts';
import { type Setting, signsOf } from './setting.ts';
import { spellOut } from './typeset-text.ts';

/** A table as the author wrote it. */
type Table = Extract<Block, { kind: 'table' }>;

const narrowest = 6;

/** A table as wide as its cells need; where that is too wide, its widest columns wrap. */
export function typesetTable({ header, rows, align }: Table, setting: Setting): Line[] {
  const { gap, rule, crossing } = signsOf(setting);
  const [titles = [], ...cells] = [header, ...rows].map((row) =>
    row.map((cell) => spellOut(cell, setting)),
  );
  const widths = columnWidths([titles, ...cells], setting.width, gap.length);
  const draw = (row: readonly Line[]) => rowLines(row, widths, align, span(gap, 'border'));
  const drawn = cells.map(draw);
  const tall = drawn.some((lines) => lines.length > 1) && !setting.printed;
  return [
    ...draw(titles.map((cell) => meaning(cell, 'strong'))),
    line(widths.map((width) => rule.repeat(width)).join(crossing), 'border'),
    ...drawn.flatMap((lines, index) => [...(tall && index > 0 ? draw([]) : []), ...lines]),
  ];
}

/** Each column its widest cell; while the sum is too wide, the widest column gives one up. */
function columnWidths(rows: readonly (readonly Line[])[], width: number, gap: number): number[] {
  const widths = rows[0]!.map((_, column) =>
    Math.max(...rows.map((row) => lineWidth(row[column] ?? []))),
  );
  const room = width - gap * (widths.length - 1);
  while (sum(widths) > room && Math.max(...widths) > narrowest)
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
  const missing = width - lineWidth(text);
  if (align === 'left' || missing <= 0) return fillLine(text, width);
  const before = align === 'right' ? missing : Math.floor(missing / 2);
  return fillLine([span(' '.repeat(before)), ...text], width);
}
