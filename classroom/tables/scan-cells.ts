/** A cell of a text table: where it lies, counted in characters, quotes included. */
export interface Cell {
  readonly from: number;
  readonly to: number;
  readonly quoted: boolean;
}

/** A row, and the line on which it begins, from 1. */
export interface Row {
  readonly line: number;
  readonly cells: readonly Cell[];
}

/** The rows of a text table, or where its quotes go wrong. */
export interface Scan {
  readonly rows: readonly Row[];
  /** The line of the first quote that is never closed, or closed in the middle of a cell. */
  readonly brokenQuoteLine: number | null;
}

const lineEnds = /\r\n|\n|\r/g;

/** Finds the cells of a text as RFC 4180 has them: a cell that begins with a quote may hold separators and line ends. */
export function scanCells(text: string, separator: string): Scan {
  const rows: Row[] = [];
  let row: { line: number; cells: Cell[] } = { line: 1, cells: [] };
  let line = 1;
  let at = 0;
  while (at <= text.length) {
    const cell = scanCell(text, at, separator);
    if (cell === null) return { rows, brokenQuoteLine: line };
    row.cells.push(cell);
    if (cell.quoted) line += text.slice(cell.from, cell.to).match(lineEnds)?.length ?? 0;
    at = cell.to + 1;
    if (text[cell.to] === separator) continue;
    if (text.startsWith('\r\n', cell.to)) at += 1;
    if (row.cells.length > 1 || cell.to > cell.from) rows.push(row);
    line += 1;
    row = { line, cells: [] };
  }
  return { rows, brokenQuoteLine: null };
}

/** Null when a quote is opened and not closed at the end of the cell. Blanks around quotes are let through. */
function scanCell(text: string, from: number, separator: string): Cell | null {
  let at = from;
  while (text[at] === ' ') at += 1;
  const quoted = text[at] === '"';
  if (quoted) {
    at = endOfQuoted(text, at);
    if (at < 0) return null;
    while (text[at] === ' ') at += 1;
  }
  const end = endOfPlain(text, at, separator);
  return quoted && end > at ? null : { from, to: end, quoted };
}

function endOfPlain(text: string, from: number, separator: string): number {
  let at = from;
  while (at < text.length && text[at] !== separator && text[at] !== '\n' && text[at] !== '\r')
    at += 1;
  return at;
}

/** The place after the closing quote; a doubled quote closes nothing. -1 when none closes. */
function endOfQuoted(text: string, from: number): number {
  for (let at = text.indexOf('"', from + 1); at >= 0; at = text.indexOf('"', at + 2))
    if (text[at + 1] !== '"') return at + 1;
  return -1;
}
