// Bytes that aren't Unicode don't say which encoding they're in, and a few names are too little text
// to tell. So this lists the possibilities, and leaves the choice to known text or to the teacher.
import { decodeText, readByteOrderMark } from '../../../text/index.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { getColumnKind } from './column-kinds.ts';
import { defineUnicode, type Encoding, saveAsUtf8Hint, type TextFile } from './encoding.ts';
import { rejectNonText } from './file-format.ts';
import { loadCodePages } from './load-code-pages.ts';

/** How a file reads in one encoding. */
export interface Reading {
  readonly encoding: Encoding;
  /** The cells that depend on the encoding. All code pages have the same ones, in the same order. */
  readonly cells: readonly string[];
}

/** These bytes mean the same in every code page, and are never part of another character. */
const separators = /[,;\t"\r\n]/;
/** A byte that a code page doesn't define becomes a control character or U+FFFD. */
const undefinedCharacter = /[\x80-\x9f\ufffd]/;

/** Lists the code pages in which the bytes are valid. There's always one. */
export function listCodePageReadings(bytes: Uint8Array): Reading[] {
  const cells = listNonAsciiCells(Buffer.from(bytes).toString('latin1'));
  const sample = Buffer.from(cells.join('\n'), 'latin1');
  return loadCodePages().flatMap((encoding) => {
    const text = encoding.decode(sample);
    return undefinedCharacter.test(text) ? [] : { encoding, cells: text.split('\n') };
  });
}

/** Lists the encodings that a teacher's file could be in. Throws ClassInputError if there are none. */
function listReadings({ bytes, path }: TextFile): Reading[] {
  rejectNonText(bytes, path);
  if (!bytes.includes(0)) return listCodePageReadings(bytes);
  const readings = (['utf-16le', 'utf-16be', 'utf-8'] as const).flatMap((label) => {
    const encoding = defineUnicode(label, 0);
    const text = encoding.decode(bytes);
    const isText = separators.test(text) && Buffer.compare(encoding.encode(text)!, bytes) === 0;
    return isText ? { encoding, cells: text.split(separators) } : [];
  });
  if (readings.length > 0) return readings;
  throw new ClassInputError(
    `${path} isn't a text file, because it contains a zero byte.`,
    `Open it in the program that created it, and ${saveAsUtf8Hint}.`,
  );
}

/** How well the possible readings of a file agree with what's known. */
interface ReadingMatch {
  readonly all: readonly Reading[];
  /** The readings with the most known words and column names. */
  readonly best: readonly Reading[];
  /** False if no reading has any, in which case `best` has them all. */
  readonly isConfirmed: boolean;
}

/**
 * Compares the readings of a file that isn't Unicode with `known` texts, such as the names that a
 * class has stored. Throws ClassInputError if the file isn't text, or is partly UTF-8.
 */
export function matchReadings(file: TextFile, known: readonly string[]): ReadingMatch {
  const all = listReadings(file);
  const words = new Set(known.flatMap(listNonAsciiWords));
  const countKnown = (cells: readonly string[]): number =>
    cells.flatMap(listNonAsciiWords).filter((word) => words.has(word)).length +
    cells.filter(isColumnName).length;
  const counts = all.map(({ cells }) => countKnown(cells));
  const isConfirmed = Math.max(...counts) > 0;
  if (!file.bytes.includes(0)) {
    const cells = listNonAsciiCells(decodeText(file.bytes));
    const valid = cells.filter((cell) => !cell.includes('\ufffd'));
    // A few names in a code page are valid UTF-8 by chance.
    const isMostlyUtf8 = !isConfirmed && valid.length >= cells.length / 2;
    if (readByteOrderMark(file.bytes) || isMostlyUtf8 || countKnown(valid) > 0)
      throw partlyUtf8Error(file);
  }
  const best = all.filter((_, index) => counts[index] === Math.max(...counts));
  return { all, best, isConfirmed };
}

/** Keeps the first of each set of readings that have the same text. */
export function listDistinctReadings(readings: readonly Reading[]): Reading[] {
  const byText = Map.groupBy(readings, ({ cells }) => cells.join('\n'));
  return [...byText.values()].map(([first]) => first!);
}

/** Lists the words that a code page could misspell. A symbol is part of its word. */
export function listNonAsciiWords(text: string): string[] {
  const words = text.normalize().match(/[A-Za-z[^\p{ASCII}\s]]+/gv) ?? [];
  return words.filter(isNonAscii).map((word) => word.toLowerCase());
}

/** Recognizes a standard column. Symbols rule it out, because a misread name can spell `I┴D`. */
export function isColumnName(cell: string): boolean {
  return /^[\p{L} -~]+$/u.test(cell) && getColumnKind(cell) !== undefined;
}

/** Splits a table or JSON at its separators and quotes, and keeps the pieces that aren't ASCII. */
export function listNonAsciiCells(text: string): string[] {
  return [...new Set(text.split(separators).filter(isNonAscii))];
}

function isNonAscii(text: string): boolean {
  return /\P{ASCII}/u.test(text);
}

function partlyUtf8Error({ bytes, path }: TextFile): ClassInputError {
  const lines = decodeText(bytes).split(/\r\n?|\n/);
  const line = lines.findIndex((text) => text.includes('\ufffd')) + 1;
  return new ClassInputError(
    `${path} has unreadable characters, starting on line ${line}: only a part of it is UTF-8.`,
    `Open it in the program that created it, correct that line, and ${saveAsUtf8Hint}.`,
  );
}
