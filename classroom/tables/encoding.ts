import { isUtf8 } from 'node:buffer';
import { decodeText, escapeControlChars, readByteOrderMark } from '../../text/index.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import type { CodePage } from './code-pages.ts';
import { chooseReading, type EncodingHints, listNonAsciiCells } from './encoding-hints.ts';
import { rejectNonText } from './file-format.ts';
import { loadCodePages } from './load-code-pages.ts';

/** A text file's character encoding. */
export interface Encoding extends Pick<CodePage, 'decode' | 'encode'> {
  /** The size of a code unit: 2 in UTF-16, otherwise 1. */
  readonly unitBytes: 1 | 2;
  /** The length of the byte-order mark, or 0 if there's none. */
  readonly bomBytes: number;
  /** For a code page, asks the teacher to check the guess. */
  readonly note?: string;
}

const saveAsUtf8Hint = 'save it as UTF-8 (in Excel: Save As, "CSV UTF-8")';

/**
 * Detects the encoding of a teacher's file from its byte-order mark or its content. Throws
 * ClassInputError if the file isn't text, or is damaged UTF-8.
 */
export function detectEncoding(
  bytes: Uint8Array,
  path: string,
  hints: EncodingHints = {},
): Encoding {
  rejectNonText(bytes, path);
  const mark = readByteOrderMark(bytes);
  if (mark === 'utf-16le' || mark === 'utf-16be') return utf16(mark, 2);
  // Without a mark, UTF-16 is recognizable by the zero in every other byte of ASCII text.
  const head = bytes.subarray(0, mark ? 0 : 1000);
  const countZeros = (parity: number) =>
    head.filter((byte, index) => byte === 0 && index % 2 === parity).length;
  if (countZeros(1) > head.length / 5) return utf16('utf-16le', 0);
  if (countZeros(0) > head.length / 5) return utf16('utf-16be', 0);
  const page = mark ? undefined : chooseCodePage(bytes, hints);
  if (page) return { ...page, unitBytes: 1, bomBytes: 0, note: describeGuess(page, bytes, path) };
  if (!isUtf8(bytes)) throw damagedUtf8Error(bytes, path);
  return utf8(mark ? 3 : 0);
}

/**
 * Decodes a teacher's text file in any supported encoding. Throws ClassInputError like
 * `detectEncoding`.
 */
export function decodeFile(
  bytes: Uint8Array,
  path: string,
  hints?: EncodingHints,
): { text: string; encodingNote: string | undefined } {
  const encoding = detectEncoding(bytes, path, hints);
  return { text: encoding.decode(bytes.subarray(encoding.bomBytes)), encodingNote: encoding.note };
}

/** Decodes any file in a download, in its most likely encoding. Returns null if it's binary. */
export function decodeIfText(bytes: Uint8Array): string | null {
  const text = decodeText(bytes);
  if (text.includes('\0')) return null;
  if (readByteOrderMark(bytes) || isUtf8(bytes)) return text.normalize();
  return loadCodePages().listCodePages(bytes)[0]!.decode(bytes);
}

/** Returns undefined for UTF-8, even if it's damaged. */
function chooseCodePage(bytes: Uint8Array, hints: EncodingHints): CodePage | undefined {
  const isValid = isUtf8(bytes);
  if (isValid && !couldBeGbk(bytes)) return undefined;
  const { getCodePage, listCodePages } = loadCodePages();
  const pages = isValid ? [getCodePage('gb18030')] : listCodePages(bytes);
  const readings = pages.map((page) => ({ text: page.decode(bytes), page }));
  const asUtf8 = { text: decodeText(bytes), page: undefined };
  const cells = listNonAsciiCells(asUtf8.text);
  const isMostlyUtf8 = cells.filter((cell) => cell.includes('\ufffd')).length <= cells.length / 2;
  return chooseReading(isValid || isMostlyUtf8 ? [asUtf8, ...readings] : readings, hints).page;
}

/**
 * Checks that every non-ASCII word has the bytes of Chinese characters. Some names in GBK are also
 * valid UTF-8: 谢伟 reads as `лΰ`.
 */
function couldBeGbk(bytes: Uint8Array): boolean {
  const text = Buffer.from(bytes).toString('latin1');
  const words = text.match(/[A-Za-z]?[\x80-\xff]+[A-Za-z]?/g);
  return words?.every((word) => /^(?:[\xb0-\xf7][\xa1-\xfe])+$/.test(word)) ?? false;
}

/** Quotes a cell that the likeliest other code page spells differently, so that a mistake shows. */
function describeGuess(page: CodePage, bytes: Uint8Array, path: string): string {
  const text = page.decode(bytes);
  const others = loadCodePages().listCodePages(bytes);
  const otherText = others.map(({ decode }) => decode(bytes)).find((other) => other !== text) ?? '';
  const cells = listNonAsciiCells(text);
  // The first cells may be headers.
  const cell = cells.findLast((one) => !otherText.includes(one)) ?? cells[0]!;
  const example = escapeControlChars(cell.trim());
  return `${path} isn't UTF-8, so it was read as ${page.name}, which gives "${example}". If that's misspelled, ${saveAsUtf8Hint}.`;
}

function damagedUtf8Error(bytes: Uint8Array, path: string): ClassInputError {
  const lines = decodeText(bytes).split(/\r\n?|\n/);
  const line = lines.findIndex((text) => text.includes('\ufffd')) + 1;
  return new ClassInputError(
    `${path} has unreadable characters, starting on line ${line}: only a part of it is UTF-8.`,
    `Open it in the program that created it, correct that line, and ${saveAsUtf8Hint}.`,
  );
}

function utf8(bomBytes: number): Encoding {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  return {
    unitBytes: 1,
    bomBytes,
    decode: (bytes) => decoder.decode(bytes),
    encode: (text) => Buffer.from(text),
  };
}

function utf16(label: 'utf-16le' | 'utf-16be', bomBytes: number): Encoding {
  const decoder = new TextDecoder(label, { ignoreBOM: true });
  const encode = (text: string) => {
    const bytes = Buffer.from(text, 'utf16le');
    return label === 'utf-16le' ? bytes : bytes.swap16();
  };
  return { unitBytes: 2, bomBytes, decode: (bytes) => decoder.decode(bytes), encode };
}
