import { ClassInputError } from '../common/class-input-error.ts';
import { countColumnNames } from './column-kinds.ts';
import { type Encoding, getUnicode } from './encoding.ts';
import { rejectNonText } from './file-format.ts';
import { type CellSpan, type ScannedRow, type ScanResult, scanCells } from './scan-cells.ts';
import { maxCells } from './workbook-parts.ts';

const separators = [',', ';', '\t', '|'];
/** Five for each student in the largest download. */
const maxRows = 100_000;
/** A table's header may follow a title and some notes. */
const maxHeaderSearchRows = 20;

/** A row below the header. */
export interface TableRow {
  /** The one-based line that the row starts on, as shown in an editor. */
  readonly line: number;
  /** One trimmed value per header column. Missing values are empty strings. */
  readonly cells: readonly string[];
}

/** A parsed CSV file, along with the position of each cell in the original bytes. */
export interface Table {
  readonly path: string;
  readonly separator: string;
  readonly header: readonly string[];
  /** The non-empty rows. */
  readonly rows: readonly TableRow[];
  readonly source: TableSource;
}

/**
 * The file that a table was read from. `spans` holds the byte ranges of the header's cells, then
 * those of each row.
 */
export interface TableSource {
  readonly bytes: Uint8Array;
  readonly encoding: Encoding;
  readonly spans: readonly (readonly CellSpan[])[];
}

/** Counts how many of a row's values are known column names. */
export type CountKnownColumns = (cells: readonly string[]) => number;

/**
 * Parses a CSV file with any separator and line ending, skipping empty rows and anything
 * above the header. The header is the row near the top with the most known column names. Throws
 * ClassInputError with the line, the value and a fix.
 */
export function readTable(
  bytes: Uint8Array,
  path: string,
  countKnown: CountKnownColumns = countColumnNames,
  encoding: Encoding = getUnicode(bytes),
): Table {
  rejectNonText(bytes, path);
  const { unitBytes, bomBytes } = encoding;
  const content = bytes.subarray(bomBytes);
  // Separators, quotes and line breaks are the same single bytes in every encoding except UTF-16,
  // so cells can be located before decoding.
  const text = unitBytes === 2 ? encoding.decode(content) : Buffer.from(content).toString('latin1');
  checkSize(text, path);
  const textOf = ({ from, to, quoted }: CellSpan) => {
    const cell = encoding.decode(content.subarray(from * unitBytes, to * unitBytes)).trim();
    return quoted ? cell.slice(1, -1).replaceAll('""', '"').trim() : cell;
  };
  const { scan, separator, headerIndex } = findHeader(text, textOf, countKnown);
  if (scan.brokenQuoteLine !== null) throw brokenQuoteError(path, scan.brokenQuoteLine);
  const [headerRow, ...bodyRows] = scan.rows.slice(headerIndex);
  if (!headerRow)
    throw new ClassInputError(`${path} is empty.`, 'Export it again with the students included.');
  const header = headerRow.cells.map(textOf);
  const nonEmpty = bodyRows.filter(({ cells }) => cells.some((cell) => textOf(cell) !== ''));
  return {
    path,
    separator,
    header,
    rows: nonEmpty.map((row) => toTableRow(row, header, textOf, path)),
    source: {
      bytes,
      encoding,
      spans: [headerRow, ...nonEmpty].map(({ cells }) =>
        cells.map(({ from, to, quoted }) => {
          return { from: bomBytes + from * unitBytes, to: bomBytes + to * unitBytes, quoted };
        }),
      ),
    },
  };
}

/** Counts before parsing, because a table's cells take up far more memory than its text. */
function checkSize(text: string, path: string): void {
  const exceeds = (pattern: RegExp, limit: number): boolean => {
    let count = 0;
    while (count <= limit && pattern.test(text)) count += 1;
    return count > limit;
  };
  const hasTooManyCells = separators.some((one) => exceeds(new RegExp(`[${one}]`, 'g'), maxCells));
  if (hasTooManyCells || exceeds(/[\r\n]+/g, maxRows))
    throw new ClassInputError(
      `${path} is too large. The limit for a table is ${maxRows.toLocaleString('en')} rows and ${maxCells / 1e6} million cells.`,
      "Remove the rows and columns that this class doesn't need.",
    );
}

interface Candidate {
  readonly scan: ScanResult;
  readonly separator: string;
  /** The index of the header row. */
  readonly headerIndex: number;
  readonly knownCount: number;
}

/** Tries each separator and picks the one that yields the most known column names. */
function findHeader(
  text: string,
  textOf: (cell: CellSpan) => string,
  countKnown: CountKnownColumns,
): Candidate {
  const [, declared] = /^sep=(.)\r?(?:\n|$)/i.exec(text) ?? [];
  const candidates = (declared ? [declared] : separators).map((separator): Candidate => {
    const scan = scanCells(text, separator);
    const counts = scan.rows
      .slice(0, maxHeaderSearchRows)
      .map(({ cells }) => countKnown(cells.map(textOf)));
    const knownCount = Math.max(0, ...counts);
    return { scan, separator, headerIndex: Math.max(0, counts.indexOf(knownCount)), knownCount };
  });
  return candidates.sort((a, b) => b.knownCount - a.knownCount || widthOf(b) - widthOf(a))[0]!;
}

/** Breaks ties between separators: the one that yields more cells is more likely. */
function widthOf({ scan, headerIndex }: Candidate): number {
  return scan.brokenQuoteLine === null ? (scan.rows[headerIndex]?.cells.length ?? 0) : 0;
}

function toTableRow(
  { line, cells }: ScannedRow,
  header: readonly string[],
  textOf: (cell: CellSpan) => string,
  path: string,
): TableRow {
  const texts = cells.map(textOf);
  const lastFilled = texts.findLastIndex((text) => text !== '');
  if (lastFilled >= header.length)
    throw new ClassInputError(
      `${path}, line ${line} has ${lastFilled + 1} values, but the header has ${header.length} columns: ${texts.join(' | ')}`,
      'A value that contains a separator needs quotes: "Lee, Ann". Save the file again from the spreadsheet, or add the quotes.',
    );
  return { line, cells: header.map((_, index) => texts[index] ?? '') };
}

function brokenQuoteError(path: string, line: number): ClassInputError {
  return new ClassInputError(
    `${path} isn't valid CSV: a quoted value on line ${line} isn't closed properly.`,
    'Add the closing quote. Double any quote inside a value: "Ann ""Annie"" Lee".',
  );
}
