import { posix } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { type Entry, fromBufferPromise, type ZipFile } from 'yauzl';
import { decodeText } from '../../../text/index.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { attribute, escapeXml, listElements, unescapeXml } from './sheet-xml.ts';

/** The files in an .xlsx archive, by their paths (ECMA-376, part 2). */
export type Parts = ReadonlyMap<string, Uint8Array>;

/** An unpacked .xlsx or .xlsm file. */
export interface Workbook {
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly parts: Parts;
  /** The part that lists the sheets and the workbook's settings. */
  readonly main: { readonly path: string; readonly xml: string };
}

/** A link from one part to another. `type` is the last word of its URI, which is the same in strict and transitional files. */
export interface Relationship {
  readonly id: string;
  readonly type: string;
  readonly path: string;
}

/**
 * A gradebook with 2,000 students and 200 columns has 400,000 cells in about 15 MiB of XML. Images
 * can add much more.
 */
export const maxCells = 2_000_000;
const maxXmlMiB = 32;
const maxUnpackedMiB = 256;
const maxParts = 10_000;
const mebibyte = 1024 * 1024;

/** Unpacks a workbook, after checking its size against the archive's directory. Throws ClassInputError. */
export async function unpackWorkbook(bytes: Uint8Array, path: string): Promise<Workbook> {
  try {
    const zip = await fromBufferPromise(withoutTrailer(bytes), { lazyEntries: true });
    const parts = new Map<string, Uint8Array>();
    // yauzl stops as soon as an entry turns out to be larger than the directory says.
    for (const entry of await listEntries(zip, path))
      parts.set(entry.fileName, await buffer(await zip.openReadStreamPromise(entry)));
    return { path, bytes, parts, main: readMainPart(parts) };
  } catch (error) {
    if (error instanceof ClassInputError) throw error;
    // The bytes are already in memory, so the disk can't be the cause.
    throw Object.assign(damagedWorkbookError(path, (error as Error).message), { cause: error });
  }
}

/**
 * Strips text that some web servers append to a download. Spreadsheet applications tolerate it, but
 * yauzl doesn't. A zip ends with a 22-byte record, whose last two bytes are the length of the
 * comment that follows it.
 */
function withoutTrailer(bytes: Uint8Array): Buffer {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const recordEnd = file.lastIndexOf('PK\x05\x06') + 22;
  if (recordEnd < 22 || recordEnd > file.length) return file;
  const commentLength = file.readUInt16LE(recordEnd - 2);
  return file.subarray(0, recordEnd + commentLength);
}

async function listEntries(zip: ZipFile, path: string): Promise<Entry[]> {
  if (zip.entryCount > maxParts)
    throw tooLargeError(path, `it contains ${zip.entryCount} files`, `${maxParts} files`);
  const entries: Entry[] = [];
  for await (const entry of zip.eachEntry()) entries.push(entry);
  const checkSize = (counted: readonly Entry[], limit: number, unit: string) => {
    const size = counted.reduce((sum, entry) => sum + entry.uncompressedSize, 0) / mebibyte;
    if (size > limit)
      throw tooLargeError(path, `it unpacks to ${Math.ceil(size)} ${unit}`, `${limit} ${unit}`);
  };
  const xml = entries.filter(({ fileName }) => isXml(fileName));
  checkSize(xml, maxXmlMiB, 'MiB of XML');
  checkSize(entries, maxUnpackedMiB, 'MiB');
  return entries;
}

function isXml(path: string): boolean {
  return /\.(?:xml|rels)$/i.test(path);
}

export function damagedWorkbookError(path: string, problem: string): ClassInputError {
  return new ClassInputError(
    `Can't read ${path} as a workbook: ${problem}`,
    'Open it in your spreadsheet program, and save it again as .xlsx or as "CSV UTF-8".',
  );
}

export function tooLargeError(path: string, problem: string, limit: string): ClassInputError {
  return new ClassInputError(
    `${path} is too large: ${problem}. The limit for a workbook is ${limit}.`,
    'Copy the table\'s cells into a new workbook, or save its sheet as "CSV UTF-8".',
  );
}

/**
 * Returns an XML part as text, with CDATA sections converted to escaped text. Returns an empty
 * string if the part is missing.
 */
export function readPart(parts: Parts, path: string): string {
  const bytes = (isXml(path) && parts.get(path)) || new Uint8Array();
  // The text is written back as UTF-8.
  return decodeText(bytes)
    .replace(/^(<\?xml[^>]*)UTF-16(?:LE|BE)?/i, '$1UTF-8')
    .replace(/<!\[CDATA\[(.*?)(?:\]\]>|$)/gs, (_, text) => escapeXml(text));
}

export function listRelationships(parts: Parts, from: string): Relationship[] {
  const { dir, base } = posix.parse(from);
  const xml = readPart(parts, findPart(parts, posix.join(dir, '_rels', `${base}.rels`)));
  return listElements(xml, 'Relationship').map((link) => {
    const target = posix.resolve('/', dir, unescapeXml(attribute(link, 'Target') ?? '')).slice(1);
    return {
      id: attribute(link, 'Id') ?? '',
      type: posix.basename(attribute(link, 'Type') ?? ''),
      path: findPart(parts, target),
    };
  });
}

/** `_rels/.rels` names the main part. */
function readMainPart(parts: Parts): Workbook['main'] {
  const link = listRelationships(parts, '').find(({ type }) => type === 'officeDocument');
  const path = link?.path ?? 'xl/workbook.xml';
  return { path, xml: readPart(parts, path) };
}

/** The names of parts are case-insensitive. */
function findPart(parts: Parts, path: string): string {
  if (parts.has(path)) return path;
  return [...parts.keys()].find((name) => name.toLowerCase() === path.toLowerCase()) ?? path;
}

/** Returns the XML of the part of the given type that `from` links to, or an empty string. */
export function readLinkedPart(parts: Parts, from: string, type: string): string {
  const link = listRelationships(parts, from).find((candidate) => candidate.type === type);
  return link ? readPart(parts, link.path) : '';
}
