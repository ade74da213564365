import { isUtf8 } from 'node:buffer';
import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { listCodePageReadings } from '../../inputs/tables/readings.ts';
import { rankReadings } from './rank-readings.ts';

/** One way to decode a file name. */
export interface DecodedName {
  readonly name: string;
  /** The code page that was used. Omitted for UTF-8. */
  readonly encoding?: string;
}

export interface DirectoryItem extends DecodedName {
  /** Pass this through `encodePath` before using it with `fs`. */
  readonly path: string;
  /** Every possible decoding of the name, in the order of `decodeName`. */
  readonly decodings: readonly DecodedName[];
}

/**
 * In a path, each byte that isn't valid UTF-8 is stored as a lone surrogate, like Python's
 * `surrogateescape`.
 */
const escapeBase = 0xdc00;
const escapedByte = /([\udc80-\udcff])/u;

/**
 * Lists a directory, including names that a Windows archive left in a legacy code page. Throws
 * Node's error on failure.
 */
export function readDirectory(dir: string): DirectoryItem[] {
  return readdirSync(encodePath(dir), 'buffer').map((bytes) => {
    const decodings = decodeName(bytes);
    return { ...decodings[0]!, decodings, path: join(dir, escapeName(bytes)) };
  });
}

/** Converts a path from `readDirectory` back to the raw bytes that `fs` needs. */
export function encodePath(path: string): Buffer {
  const parts = path.split(escapedByte);
  return Buffer.concat(
    parts.map((part, index) =>
      index % 2 === 0 ? Buffer.from(part) : Buffer.of(part.charCodeAt(0) - escapeBase),
    ),
  );
}

/** Returns whether the path in one of Node's errors is `dir`, or is below it. */
export function isInside(errorPath: string, dir: string): boolean {
  return (errorPath + sep).startsWith(encodePath(dir).toString() + sep);
}

/** An archive may repeat one folder's name for 10,000 files. */
const decodedNames = new Map<string, readonly DecodedName[]>();

/**
 * Returns the possible decodings of a file name, starting with those that have a keyword such as
 * "late". There is always at least one.
 */
export function decodeName(bytes: Buffer): readonly DecodedName[] {
  if (isUtf8(bytes)) return [{ name: bytes.toString() }];
  return decodedNames.getOrInsertComputed(bytes.toString('latin1'), () =>
    rankReadings(listCodePageReadings(bytes)).map(({ encoding }) => ({
      name: encoding.decode(bytes),
      encoding: encoding.name,
    })),
  );
}

function escapeName(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  return String.fromCharCode(...[...bytes].map((byte) => (byte < 0x80 ? byte : escapeBase + byte)));
}
