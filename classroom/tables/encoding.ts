import { ClassInputError } from '../assignment/class-input-error.ts';
import type { CodePage } from './code-pages.ts';
import { decodeAs, likelyReadings, type Reading } from './likely-readings.ts';

/** How the characters of a file are stored. */
export interface Encoding {
  /** Bytes of a comma: 2 in UTF-16, else 1. */
  readonly unit: 1 | 2;
  /** Bytes of the byte-order mark at the beginning; 0 without one. */
  readonly mark: number;
  decode(bytes: Uint8Array): string;
  /** The bytes of a text; null when it has a character that the file cannot hold. */
  encode(text: string): Uint8Array | null;
}

const remedy =
  'Open it in the program that created it and save it as "CSV UTF-8" (in Excel: Save As, File Format).';

/** Finds out how a file is stored: by its mark, or by its content. Throws ClassInputError where it is no text, or could be two. */
export function findEncoding(bytes: Uint8Array, path: string): Encoding {
  refuseOtherFiles(bytes, path);
  const [first, second, third] = bytes;
  if (first === 0xef && second === 0xbb && third === 0xbf) {
    if (!isUtf8(bytes)) throw unreadable(bytes, path);
    return utf8(3);
  }
  if (first === 0xff && second === 0xfe) return utf16('utf-16le', 2);
  if (first === 0xfe && second === 0xff) return utf16('utf-16be', 2);
  // Without a mark, UTF-16 shows by the zeros in every other byte of ASCII characters.
  const head = bytes.subarray(0, 1000);
  const zeros = (place: number) =>
    head.filter((byte, index) => byte === 0 && index % 2 === place).length;
  if (zeros(1) > head.length / 5) return utf16('utf-16le', 0);
  if (zeros(0) > head.length / 5) return utf16('utf-16be', 0);
  return isUtf8(bytes) ? utf8(0) : findCodePage(bytes, path);
}

/** The text of a file that a teacher gave, however it is stored. Throws ClassInputError as findEncoding. */
export function decodeFile(bytes: Uint8Array, path: string): string {
  const encoding = findEncoding(bytes, path);
  return encoding.decode(bytes.subarray(encoding.mark));
}

/** Files that are no text, by their first bytes and by names that stand in them. The first that fits counts. */
const otherFiles = [
  { kind: 'an OpenDocument file (.ods)', sign: /^PK.*vnd\.oasis\.opendocument/s },
  { kind: 'an Apple Numbers file', sign: /^PK.*Index(?:\/Document\.iwa|\.zip)/s },
  { kind: 'a binary workbook (.xlsb)', sign: /^PK.*xl\/workbook\.bin/s },
  { kind: 'a workbook (.xlsx)', sign: /^PK.*xl\/workbook\.xml/s },
  { kind: 'a zip archive', sign: /^PK[^ -~]{2}/ },
  { kind: 'an old workbook (.xls), or one with a password', sign: /^ÐÏ.à/ },
  { kind: 'a PDF', sign: /^%PDF/ },
  // Many school systems give such a file the ending .xls.
  {
    kind: 'a web page or XML',
    sign: /^(?:ï»¿)?\s*<(?:\?xml|!doctype|html|table|meta|head|style)/i,
  },
];

/** Whether a file is a workbook in the format of today's Excel, whatever its name. */
export function isXlsx(bytes: Uint8Array): boolean {
  return kindOfFile(bytes) === 'a workbook (.xlsx)';
}

function kindOfFile(bytes: Uint8Array): string | undefined {
  const text = Buffer.from(bytes).toString('latin1');
  return otherFiles.find(({ sign }) => sign.test(text))?.kind;
}

function refuseOtherFiles(bytes: Uint8Array, path: string): void {
  const kind = kindOfFile(bytes);
  if (kind === undefined) return;
  throw new ClassInputError(
    `${path} is ${kind}, which isn't supported here.`,
    'Open it in your spreadsheet program, and save or export it as "CSV UTF-8". A roster can also be an .xlsx file without a password.',
  );
}

function unreadable(bytes: Uint8Array, path: string): ClassInputError {
  return new ClassInputError(
    `${path} has unreadable characters, starting on line ${lineOfFirstOddByte(bytes)}: it isn't UTF-8, and no known code page fits its text.`,
    remedy,
  );
}

function isUtf8(bytes: Uint8Array): boolean {
  return decodeAs({ decoder: { label: 'utf-8' } } as CodePage, bytes) !== null;
}

function findCodePage(bytes: Uint8Array, path: string): Encoding {
  const [best, next] = likelyReadings(bytes);
  if (!best) throw unreadable(bytes, path);
  if (next && next.languages === best.languages)
    throw new ClassInputError(
      `${path} isn't UTF-8, and its encoding is ambiguous: ${differenceOf(best, next)}.`,
      remedy,
    );
  return inCodePage(best.page);
}

/** The first line on which two readings differ: `line 2 has "Muñoz" (Windows-1252) or "Muńoz" (Windows-1250)`. */
function differenceOf(best: Reading, next: Reading): string {
  const others = next.text.split(/\r?\n|\r/);
  const lines = best.text.split(/\r?\n|\r/);
  const index = lines.findIndex((line, at) => line !== others[at]);
  const [words, otherWords] = [lines[index]!, others[index]!].map((line) => line.split(/[,;\t"]/));
  const at = words!.findIndex((word, place) => word !== otherWords![place]);
  return `line ${index + 1} has "${words![at]}" (${best.page.name}) or "${otherWords![at]}" (${next.page.name})`;
}

function lineOfFirstOddByte(bytes: Uint8Array): number {
  const lines = Buffer.from(bytes).toString('latin1').split('\n');
  return lines.findIndex((line) => !isUtf8(Buffer.from(line, 'latin1'))) + 1;
}

function utf8(mark: number): Encoding {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  return {
    unit: 1,
    mark,
    decode: (bytes) => decoder.decode(bytes),
    encode: (text) => Buffer.from(text),
  };
}

function utf16(label: 'utf-16le' | 'utf-16be', mark: number): Encoding {
  const decoder = new TextDecoder(label, { ignoreBOM: true });
  const encode = (text: string) => {
    const bytes = Buffer.from(text, 'utf16le');
    return label === 'utf-16le' ? bytes : bytes.swap16();
  };
  return { unit: 2, mark, decode: (bytes) => decoder.decode(bytes), encode };
}

function inCodePage(page: CodePage): Encoding {
  const decode = (bytes: Uint8Array) => decodeAs(page, bytes) ?? '';
  const known = new Map<string, number>();
  for (let byte = 0; byte < 256; byte += 1) known.set(decode(Uint8Array.of(byte)), byte);
  const encode = (text: string) => {
    const bytes = [...text].map((char) => known.get(char));
    return bytes.includes(undefined) ? null : Uint8Array.from(bytes as number[]);
  };
  return { unit: 1, mark: 0, decode, encode };
}
