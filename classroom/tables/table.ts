import { ClassInputError } from '../assignment/class-input-error.ts';
import { detectEncoding, type Encoding } from './encoding.ts';
import { type Cell, type Row, type Scan, scanCells } from './scan-cells.ts';

const separators = [',', ';', '\t', '|'];
/** A title and some notes may stand above the header, but not more. */
const rowsAboveHeader = 20;

/** A row below the header. */
export interface TableRow {
  /** The line on which it begins, from 1, as an editor counts. */
  readonly line: number;
  /** As many texts as the header has, without blanks around them; a missing one is empty. */
  readonly cells: readonly string[];
}

/** A text table: what it says, and where in the file each cell lies. */
export interface Table {
  readonly path: string;
  readonly separator: string;
  readonly header: readonly string[];
  /** Rows in which something stands. */
  readonly rows: readonly TableRow[];
  readonly source: TableSource;
}

/** The file behind a table. The places are those of header and rows, in bytes. */
export interface TableSource {
  readonly bytes: Uint8Array;
  readonly encoding: Encoding;
  readonly places: readonly (readonly Cell[])[];
}

/** How many of a row's texts are names of columns. */
export type CountKnown = (cells: readonly string[]) => number;

/**
 * Reads a table as people and systems save it: any encoding, separator and line end, lines above the header, empty rows.
 * The row near the top that has the most names of columns is the header. Throws ClassInputError with line, value and remedy.
 */
export function readTable(bytes: Uint8Array, path: string, countKnown: CountKnown): Table {
  const encoding = detectEncoding(bytes, path);
  const { unitBytes, bomBytes } = encoding;
  const content = bytes.subarray(bomBytes);
  // Separators, quotes and line ends are the same single bytes in all encodings but UTF-16, so cells are found before they are decoded.
  const text = unitBytes === 2 ? encoding.decode(content) : Buffer.from(content).toString('latin1');
  const textOf = ({ from, to, quoted }: Cell) => {
    const cell = encoding.decode(content.subarray(from * unitBytes, to * unitBytes)).trim();
    return quoted ? cell.slice(1, -1).replaceAll('""', '"').trim() : cell;
  };
  const { scan, separator, place } = findHeader(text, textOf, countKnown);
  if (scan.brokenQuoteLine !== null) throw brokenQuote(path, scan.brokenQuoteLine);
  const [top, ...below] = scan.rows.slice(place);
  if (!top)
    throw new ClassInputError(`${path} is empty.`, 'Export it again with the students included.');
  const header = top.cells.map(textOf);
  const filled = below.filter(({ cells }) => cells.some((cell) => textOf(cell) !== ''));
  return {
    path,
    separator,
    header,
    rows: filled.map((row) => tableRow(row, header, textOf, path)),
    source: {
      bytes,
      encoding,
      places: [top, ...filled].map(({ cells }) =>
        cells.map(({ from, to, quoted }) => {
          return { from: bomBytes + from * unitBytes, to: bomBytes + to * unitBytes, quoted };
        }),
      ),
    },
  };
}

interface Candidate {
  readonly scan: Scan;
  readonly separator: string;
  /** The header's place among the rows. */
  readonly place: number;
  readonly known: number;
}

/** Tries each separator: the right one makes the most names of columns. */
function findHeader(
  text: string,
  textOf: (cell: Cell) => string,
  countKnown: CountKnown,
): Candidate {
  const [, told] = /^sep=(.)\r?(?:\n|$)/i.exec(text) ?? [];
  const candidates = (told ? [told] : separators).map((separator): Candidate => {
    const scan = scanCells(text, separator);
    const counts = scan.rows
      .slice(0, rowsAboveHeader)
      .map(({ cells }) => countKnown(cells.map(textOf)));
    const known = Math.max(0, ...counts);
    return { scan, separator, place: Math.max(0, counts.indexOf(known)), known };
  });
  return candidates.sort((a, b) => b.known - a.known || widthOf(b) - widthOf(a))[0]!;
}

/** Without a known name, the separator that finds more cells is likelier. */
function widthOf({ scan, place }: Candidate): number {
  return scan.brokenQuoteLine === null ? (scan.rows[place]?.cells.length ?? 0) : 0;
}

function tableRow(
  { line, cells }: Row,
  header: readonly string[],
  textOf: (cell: Cell) => string,
  path: string,
): TableRow {
  const texts = cells.map(textOf);
  const over = texts.findLastIndex((text) => text !== '');
  if (over >= header.length)
    throw new ClassInputError(
      `${path}, line ${line} has ${over + 1} values, but the header has ${header.length} columns: ${texts.join(' | ')}`,
      'A value that contains a separator needs quotes: "Lee, Ann". Save the file again from the spreadsheet, or add the quotes.',
    );
  return { line, cells: header.map((_, index) => texts[index] ?? '') };
}

function brokenQuote(path: string, line: number): ClassInputError {
  return new ClassInputError(
    `${path} isn't valid CSV: a quoted value on line ${line} isn't closed properly.`,
    'Add the closing quote. Double any quote inside a value: "Ann ""Annie"" Lee".',
  );
}
