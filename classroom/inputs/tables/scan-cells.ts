/** The position of a CSV cell, as character offsets that include its quotes. */
export interface CellSpan {
  readonly from: number;
  readonly to: number;
  readonly quoted: boolean;
}

/** A row and the one-based line it starts on. */
export interface ScannedRow {
  readonly line: number;
  readonly cells: readonly CellSpan[];
}

/** The rows of a CSV text, up to the first quoting error. */
export interface ScanResult {
  readonly rows: readonly ScannedRow[];
  /** The line of the first quote that's never closed, or is closed in the middle of a cell. */
  readonly brokenQuoteLine: number | null;
}

const lineBreaks = /\r\n|\n|\r/g;

/**
 * Locates the cells of a CSV text according to RFC 4180: a quoted cell may contain separators and
 * line breaks.
 */
export function scanCells(text: string, separator: string): ScanResult {
  const rows: ScannedRow[] = [];
  let row: { line: number; cells: CellSpan[] } = { line: 1, cells: [] };
  let line = 1;
  let offset = 0;
  while (offset <= text.length) {
    const cell = scanCell(text, offset, separator);
    if (cell === null) return { rows, brokenQuoteLine: line };
    row.cells.push(cell);
    if (cell.quoted) line += text.slice(cell.from, cell.to).match(lineBreaks)?.length ?? 0;
    offset = cell.to + 1;
    if (text[cell.to] === separator) continue;
    if (text.startsWith('\r\n', cell.to)) offset += 1;
    if (row.cells.length > 1 || cell.to > cell.from) rows.push(row);
    line += 1;
    row = { line, cells: [] };
  }
  return { rows, brokenQuoteLine: null };
}

/**
 * Returns null if a quoted cell doesn't end with its closing quote. Spaces around the quotes are
 * allowed.
 */
function scanCell(text: string, from: number, separator: string): CellSpan | null {
  let offset = from;
  while (text[offset] === ' ') offset += 1;
  const quoted = text[offset] === '"';
  if (quoted) {
    offset = endOfQuoted(text, offset);
    if (offset < 0) return null;
    while (text[offset] === ' ') offset += 1;
  }
  const end = endOfUnquoted(text, offset, separator);
  return quoted && end > offset ? null : { from, to: end, quoted };
}

function endOfUnquoted(text: string, from: number, separator: string): number {
  let offset = from;
  while (
    offset < text.length &&
    text[offset] !== separator &&
    text[offset] !== '\n' &&
    text[offset] !== '\r'
  )
    offset += 1;
  return offset;
}

/** Returns the offset after the closing quote, skipping doubled quotes, or -1 if there's none. */
function endOfQuoted(text: string, from: number): number {
  for (
    let offset = text.indexOf('"', from + 1);
    offset >= 0;
    offset = text.indexOf('"', offset + 2)
  ) {
    if (text[offset + 1] !== '"') return offset + 1;
  }
  return -1;
}
