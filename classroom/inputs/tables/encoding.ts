import { isUtf8 } from 'node:buffer';
import { decodeText, readByteOrderMark } from '../../../text/index.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { rejectNonText } from './file-format.ts';

/** A text file's character encoding. */
export interface Encoding {
  readonly name: string;
  /** The languages that it's for. */
  readonly description: string;
  /** The size of a code unit: 2 in UTF-16, otherwise 1. */
  readonly unitBytes: 1 | 2;
  /** The length of the byte-order mark, or 0 if there's none. */
  readonly bomBytes: number;
  decode(bytes: Uint8Array): string;
  /** Returns null if the encoding lacks one of the characters. */
  encode(text: string): Uint8Array | null;
}

export const saveAsUtf8Hint = 'save it as UTF-8 (in Excel: Save As, "CSV UTF-8")';

/**
 * Returns whether a file is UTF-8, or UTF-16 with a byte-order mark. A zero byte is valid UTF-8, but
 * it's more likely half of a character in UTF-16.
 */
export function isUnicode(bytes: Uint8Array): boolean {
  const mark = readByteOrderMark(bytes);
  if (mark === undefined) return isUtf8(bytes) && !bytes.includes(0);
  return mark !== 'utf-8' || isUtf8(bytes);
}

/** Returns the encoding of a file that `isUnicode` accepts. */
export function getUnicode(bytes: Uint8Array): Encoding {
  const mark = readByteOrderMark(bytes);
  if (mark === undefined) return defineUnicode('utf-8', 0);
  return defineUnicode(mark, mark === 'utf-8' ? 3 : 2);
}

export function defineUnicode(
  label: 'utf-8' | 'utf-16le' | 'utf-16be',
  bomBytes: number,
): Encoding {
  const decoder = new TextDecoder(label, { ignoreBOM: true });
  const encode = (text: string): Uint8Array => {
    const bytes = Buffer.from(text, label === 'utf-8' ? 'utf8' : 'utf16le');
    return label === 'utf-16be' ? bytes.swap16() : bytes;
  };
  return {
    name: label.toUpperCase(),
    description: 'Unicode',
    unitBytes: label === 'utf-8' ? 1 : 2,
    bomBytes,
    decode: (bytes) => decoder.decode(bytes),
    encode,
  };
}

/** A teacher's text file. `path` identifies it in messages. */
export interface TextFile {
  readonly bytes: Uint8Array;
  readonly path: string;
  /** Only needed if the file isn't Unicode. */
  readonly encoding?: Encoding | undefined;
}

/** Throws ClassInputError if the file isn't text, or its encoding is unknown. */
export function decodeFile({ bytes, path, encoding }: TextFile): string {
  rejectNonText(bytes, path);
  if (encoding) return encoding.decode(bytes);
  if (isUnicode(bytes)) return decodeText(bytes);
  throw new ClassInputError(
    `${path} isn't UTF-8.`,
    'Open it in the program that created it, and save it as UTF-8.',
  );
}
