import { isUtf8 } from 'node:buffer';
import { ClassInputError } from '../common/class-input-error.ts';
import type { CodePage } from './code-pages.ts';
import { type Decoding, decodeAs, listLikelyDecodings } from './likely-decodings.ts';

/** A text file's character encoding. */
export interface Encoding {
  /** The size of a code unit: 2 in UTF-16, otherwise 1. */
  readonly unitBytes: 1 | 2;
  /** The length of the byte-order mark, or 0 if there's none. */
  readonly bomBytes: number;
  decode(bytes: Uint8Array): string;
  /** Returns null if the encoding can't represent one of the characters. */
  encode(text: string): Uint8Array | null;
}

const saveAsUtf8Hint =
  'Open it in the program that created it and save it as "CSV UTF-8" (in Excel: Save As, File Format).';

/**
 * Detects a file's encoding from its BOM or its content. Throws ClassInputError if the file isn't
 * text or the encoding is ambiguous.
 */
export function detectEncoding(bytes: Uint8Array, path: string): Encoding {
  rejectNonText(bytes, path);
  const [first, second, third] = bytes;
  if (first === 0xef && second === 0xbb && third === 0xbf) {
    if (!isUtf8(bytes)) throw undecodableError(bytes, path);
    return utf8(3);
  }
  if (first === 0xff && second === 0xfe) return utf16('utf-16le', 2);
  if (first === 0xfe && second === 0xff) return utf16('utf-16be', 2);
  // Without a BOM, UTF-16 is recognizable by the zero in every other byte of ASCII text.
  const head = bytes.subarray(0, 1000);
  const countZeros = (parity: number) =>
    head.filter((byte, index) => byte === 0 && index % 2 === parity).length;
  if (countZeros(1) > head.length / 5) return utf16('utf-16le', 0);
  if (countZeros(0) > head.length / 5) return utf16('utf-16be', 0);
  return isUtf8(bytes) ? utf8(0) : detectCodePage(bytes, path);
}

/**
 * Decodes a teacher's text file in any supported encoding. Throws ClassInputError like
 * `detectEncoding`.
 */
export function decodeFile(bytes: Uint8Array, path: string): string {
  const encoding = detectEncoding(bytes, path);
  return encoding.decode(bytes.subarray(encoding.bomBytes));
}

/**
 * File formats other than plain text, recognized by their first bytes and the names inside. The
 * first match wins.
 */
const nonTextFormats = [
  { kind: 'an OpenDocument file (.ods)', signature: /^PK.*vnd\.oasis\.opendocument/s },
  { kind: 'an Apple Numbers file', signature: /^PK.*Index(?:\/Document\.iwa|\.zip)/s },
  { kind: 'a binary workbook (.xlsb)', signature: /^PK.*xl\/workbook\.bin/s },
  // The main part can have any name, so accept every Office package except documents and slides.
  {
    kind: 'a workbook (.xlsx)',
    signature:
      /^PK(?:.*xl\/workbook\.xml|(?!.*(?:word\/document|ppt\/presentation)).*_rels\/\.rels)/s,
  },
  { kind: 'a zip archive', signature: /^PK[^ -~]{2}/ },
  { kind: 'an old workbook (.xls), or one with a password', signature: /^ÐÏ.à/ },
  { kind: 'a PDF', signature: /^%PDF/ },
  // Many school systems export these with an .xls extension.
  {
    kind: 'a web page or XML',
    signature: /^(?:ï»¿)?\s*<(?:\?xml|!doctype|html|table|meta|head|style)/i,
  },
];

/** Checks by content whether a file is an .xlsx workbook. */
export function isXlsx(bytes: Uint8Array): boolean {
  return detectFormat(bytes) === 'a workbook (.xlsx)';
}

function detectFormat(bytes: Uint8Array): string | undefined {
  const text = Buffer.from(bytes).toString('latin1');
  return nonTextFormats.find(({ signature }) => signature.test(text))?.kind;
}

function rejectNonText(bytes: Uint8Array, path: string): void {
  const kind = detectFormat(bytes);
  if (kind === undefined) return;
  throw new ClassInputError(
    `${path} is ${kind}, which isn't supported here.`,
    'Open it in your spreadsheet program, and save or export it as "CSV UTF-8". A roster can also be an .xlsx file without a password.',
  );
}

function undecodableError(bytes: Uint8Array, path: string): ClassInputError {
  return new ClassInputError(
    `${path} has unreadable characters, starting on line ${findFirstInvalidLine(bytes)}: it isn't UTF-8, and no known code page fits its text.`,
    saveAsUtf8Hint,
  );
}

function detectCodePage(bytes: Uint8Array, path: string): Encoding {
  const [best, next] = listLikelyDecodings(bytes);
  if (!best) throw undecodableError(bytes, path);
  if (next && next.score === best.score)
    throw new ClassInputError(
      `${path} isn't UTF-8, and its encoding is ambiguous: ${describeDifference(best, next)}.`,
      saveAsUtf8Hint,
    );
  return codePageEncoding(best.page);
}

/**
 * Describes the first difference between two decodings: `line 2 has "Muñoz" (Windows-1252) or
 * "Muńoz" (Windows-1250)`.
 */
function describeDifference(best: Decoding, next: Decoding): string {
  const others = next.text.split(/\r?\n|\r/);
  const lines = best.text.split(/\r?\n|\r/);
  const index = lines.findIndex((line, at) => line !== others[at]);
  const [words, otherWords] = [lines[index]!, others[index]!].map((line) => line.split(/[,;\t"]/));
  const at = words!.findIndex((word, position) => word !== otherWords![position]);
  return `line ${index + 1} has "${words![at]}" (${best.page.name}) or "${otherWords![at]}" (${next.page.name})`;
}

function findFirstInvalidLine(bytes: Uint8Array): number {
  const lines = Buffer.from(bytes).toString('latin1').split('\n');
  return lines.findIndex((line) => !isUtf8(Buffer.from(line, 'latin1'))) + 1;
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

function codePageEncoding(page: CodePage): Encoding {
  const decode = (bytes: Uint8Array) => decodeAs(page, bytes) ?? '';
  const byteByChar = new Map<string, number>();
  for (let byte = 0; byte < 256; byte += 1) byteByChar.set(decode(Uint8Array.of(byte)), byte);
  const encode = (text: string) => {
    const bytes = [...text].map((char) => byteByChar.get(char));
    return bytes.includes(undefined) ? null : Uint8Array.from(bytes as number[]);
  };
  return { unitBytes: 1, bomBytes: 0, decode, encode };
}
