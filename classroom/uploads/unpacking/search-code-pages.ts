import { isUtf8 } from 'node:buffer';
import { decodeText, readByteOrderMark } from '../../../text/index.ts';
import { getUnicode } from '../../inputs/tables/encoding.ts';
import { listCodePageReadings, listNonAsciiCells } from '../../inputs/tables/readings.ts';
import { rankReadings } from './rank-readings.ts';
import type { SideFile } from './side-file.ts';

/** Decodes any file in a download. Pass the result to `searchCodePages` before quoting its text. */
export function toSideFile(name: string, bytes: Uint8Array): SideFile {
  const text = decodeText(bytes);
  if (text.includes('\0')) return { name, text: null };
  if (readByteOrderMark(bytes) || isUtf8(bytes)) return { name, text: text.normalize() };
  return { name, text, bytes };
}

/**
 * Replaces each file that isn't Unicode with its readings, best first. A reading is dropped if a
 * better one has all of its keywords and `names`, so there's usually just one.
 */
export function searchCodePages(files: readonly SideFile[], names: readonly string[]): SideFile[] {
  return files.flatMap(({ bytes, ...file }) => {
    if (!bytes) return file;
    // It may also be UTF-8 with a damaged character.
    const asUtf8 = { encoding: getUnicode(bytes), cells: listNonAsciiCells(file.text!) };
    const ranked = rankReadings([...listCodePageReadings(bytes), asUtf8], names);
    return ranked
      .filter(({ found }, at) => !ranked.slice(0, at).some((one) => one.found.isSupersetOf(found)))
      .map(({ encoding }) => ({ ...file, text: encoding.decode(bytes) }));
  });
}
