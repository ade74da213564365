import { columnLetters, type Position, parseCellAddress } from './sheet-xml.ts';

/** A rectangle of cells, including its edges. */
export interface Range {
  readonly first: Position;
  readonly last: Position;
}

const maxRow = 1_048_576;
const maxColumn = 16_384;

/** Parses `C7`, `$C$7:D9`, whole columns such as `C:D`, and whole rows such as `7:9`. */
export function parseRange(text: string): Range {
  const corners = text.toUpperCase().split(':').map(parseCellAddress);
  const rows = corners.map(({ row }) => row);
  const columns = corners.map(({ column }) => column);
  return {
    first: { row: Math.min(...rows) || 1, column: Math.min(...columns) || 1 },
    last: { row: Math.max(...rows) || maxRow, column: Math.max(...columns) || maxColumn },
  };
}

export function contains({ first, last }: Range, { row, column }: Position): boolean {
  return first.row <= row && row <= last.row && first.column <= column && column <= last.column;
}

export function overlaps(a: Range, b: Range): boolean {
  const inRows = a.first.row <= b.last.row && b.first.row <= a.last.row;
  return inRows && a.first.column <= b.last.column && b.first.column <= a.last.column;
}

export function formatAddress({ row, column }: Position): string {
  return `${columnLetters(column)}${row}`;
}

const columnPattern = String.raw`\$?[A-Z]{1,3}`;
const rowPattern = String.raw`\$?\d+`;
const cellPattern = columnPattern + rowPattern;
const rangePattern = `${cellPattern}(?::${cellPattern})?|${columnPattern}:${columnPattern}|${rowPattern}:${rowPattern}`;
const wordPattern = String.raw`[\p{L}\p{N}_.\\]+`;
const bracketsPattern = String.raw`\[(?:'.|[^[\]']|\[(?:'.|[^[\]'])*\])*\]`;

/** Matches the strings, references and names in a formula. */
const tokenPattern = new RegExp(
  [
    '"[^"]*"',
    String.raw`(?:(?<sheet>(?:'[^']*')+|${wordPattern}(?::${wordPattern})?)!)?(?:(?<range>${rangePattern})(?![\p{L}\p{N}_.([])|(?<name>${wordPattern})(?<columns>${bracketsPattern})?)`,
    // Another workbook, as in `[1]Sheet1!A1`.
    String.raw`\[\d+\]`,
  ].join('|'),
  'giu',
);

/** A reference in a formula: either a `range`, or the `name` of a function, a table or a defined name. */
export interface FormulaReference {
  /** The unquoted sheet name. It may be a span of sheets, such as `First:Last`. */
  readonly sheet: string | undefined;
  readonly range: string | undefined;
  readonly name: string | undefined;
  /** The selector after a table's name, such as `[[#This Row],[Week 1]]`. */
  readonly columns: string | undefined;
}

/**
 * Lists a formula's references. Returns undefined if they're computed, as in `INDIRECT(A1)` or
 * `A1:INDEX(…)`.
 */
export function parseReferences(formula: string): FormulaReference[] | undefined {
  const references = Array.from(formula.matchAll(tokenPattern), ({ groups }) => {
    const { sheet, range, name, columns } = groups!;
    return { sheet: sheet?.replace(/^'|'$/g, '').replaceAll("''", "'"), range, name, columns };
  });
  const isComputed =
    /[:[]/.test(formula.replace(tokenPattern, '')) ||
    references.some(({ name = '' }) => /^(?:indirect|offset)$/i.test(name));
  return isComputed ? undefined : references;
}

/**
 * Returns the formula that results from copying the one at `from` to `to`. Absolute (`$`)
 * references don't move.
 */
export function moveFormula(formula: string, from: Position, to: Position): string {
  const move = (part: string): string => {
    if (part.startsWith('$')) return part;
    if (/\d/.test(part)) return String(Number(part) + to.row - from.row);
    const column = parseCellAddress(part.toUpperCase()).column + to.column - from.column;
    return columnLetters(Math.max(1, column));
  };
  return formula.replace(tokenPattern, (token, sheet?: string, range?: string) =>
    range ? (sheet ? `${sheet}!` : '') + range.replace(/\$?(?:[A-Z]+|\d+)/gi, move) : token,
  );
}
