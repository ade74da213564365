import { isUtf8 } from 'node:buffer';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { codePages } from '../tables/code-pages.ts';
import { decodeAs, likelyReadings } from '../tables/likely-readings.ts';

/** One way to read a name. */
export interface NameReading {
  readonly name: string;
  /** The code page in which it was read; absent for UTF-8. */
  readonly encoding?: string;
}

/** Something that lies in a folder. */
export interface FolderItem extends NameReading {
  /** For `encodePath`. */
  readonly path: string;
  /** All ways to read its name, the likeliest first. */
  readonly readings: readonly NameReading[];
}

/** In a path, a byte of a name that is not UTF-8 stands as a lone surrogate, as with Python's `surrogateescape`. */
const escapeBase = 0xdc00;
const escapedByte = /([\udc80-\udcff])/u;

/** Lists a folder, also names that an archive from Windows has left in its code page. Throws node's error. */
export function readDirectory(dir: string): FolderItem[] {
  return readdirSync(encodePath(dir), 'buffer').map((bytes) => {
    const readings = decodeName(bytes);
    return { ...readings[0]!, readings, path: join(dir, escapeName(bytes)) };
  });
}

/** A path of `readDirectory` as node's functions need it. */
export function encodePath(path: string): Buffer {
  const parts = path.split(escapedByte);
  return Buffer.concat(
    parts.map((part, index) =>
      index % 2 === 0 ? Buffer.from(part) : Buffer.of(part.charCodeAt(0) - escapeBase),
    ),
  );
}

/** What a file's name can say, the likeliest first. There is at least one reading. */
export function decodeName(bytes: Buffer): NameReading[] {
  if (isUtf8(bytes)) return [{ name: bytes.toString() }];
  const pages = new Set([...likelyReadings(bytes).map(({ page }) => page), ...codePages]);
  return [...pages].flatMap((page) => {
    const name = decodeAs(page, bytes);
    return name === null || /[\x80-\x9f]/.test(name) ? [] : [{ name, encoding: page.name }];
  });
}

function escapeName(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  return String.fromCharCode(...[...bytes].map((byte) => (byte < 0x80 ? byte : escapeBase + byte)));
}
