import { close, createReadStream, openSync, readSync, statSync } from 'node:fs';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { extract } from 'tar-stream';
import {
  type Entry,
  fromRandomAccessReaderPromise,
  getFileNameLowLevel,
  RandomAccessReader,
  type ZipFile,
} from 'yauzl';
import { getFileKind } from '../intake/entry.ts';
import { decodeName, encodePath } from '../intake/file-name.ts';
import { hasUtcTime } from '../intake/readers/read-zip.ts';

/** A file, folder or link in a downloaded archive. */
export interface ArchiveEntry {
  /**
   * The raw bytes, because the code page can only be inferred from the roster. Path segments are
   * separated by `/`.
   */
  readonly name: Buffer;
  readonly kind: 'file' | 'folder' | 'link';
  readonly size: number;
  readonly modifiedAt: Date;
  /** True if `modifiedAt` is a local time, which was read as if it were UTC. */
  readonly isZoneless?: boolean;
  read(): Promise<AsyncIterable<Uint8Array>>;
}

/** Checks by file name whether `readArchiveEntries` supports a file. */
export function isArchive(path: string): boolean {
  return ['zip', 'tar', 'tar.gz'].includes(getFileKind(path));
}

/**
 * Yields the entries of a zip or tar archive. An entry is only readable until the next one is
 * requested. Library errors propagate unchanged.
 */
export function readArchiveEntries(path: string): AsyncGenerator<ArchiveEntry> {
  return getFileKind(path) === 'zip' ? readZipEntries(path) : readTarEntries(path);
}

/** Returns the number of entries that a zip archive declares, or 0 for a tar archive. */
export async function countZipEntries(path: string): Promise<number> {
  if (getFileKind(path) !== 'zip') return 0;
  const zip = await openZip(path);
  zip.close();
  return zip.entryCount;
}

function openZip(path: string): Promise<ZipFile> {
  const file = encodePath(path);
  const options = { autoClose: false, decodeStrings: false };
  return fromRandomAccessReaderPromise(new FileReader(file), statSync(file).size, options);
}

/** Reads a zip's index synchronously. yauzl's own reader makes two trips to the thread pool per entry, which is several times slower. */
class FileReader extends RandomAccessReader {
  readonly #fd: number;

  constructor(private readonly file: Buffer) {
    super();
    this.#fd = openSync(file, 'r');
  }

  override read(
    buffer: Buffer,
    offset: number,
    length: number,
    position: number,
    done: (error: Error | null) => void,
  ): void {
    try {
      const count = readSync(this.#fd, buffer, offset, length, position);
      process.nextTick(done, count < length ? new Error('unexpected end of file') : null);
    } catch (error) {
      process.nextTick(done, error);
    }
  }

  override _readStreamForRange(start: number, end: number): Readable {
    return createReadStream(this.file, { start, end: end - 1 });
  }

  override close(done: (error: Error | null) => void): void {
    close(this.#fd, done);
  }
}

async function* readZipEntries(path: string): AsyncGenerator<ArchiveEntry> {
  const zip = await openZip(path);
  try {
    for await (const entry of zip.eachEntry()) {
      const name = getEntryName(entry);
      const isLink = ((entry.externalFileAttributes >>> 16) & 0o170000) === 0o120000;
      yield {
        name,
        kind: name.toString('latin1').endsWith('/') ? 'folder' : isLink ? 'link' : 'file',
        size: entry.uncompressedSize,
        modifiedAt: entry.getLastModDate({ timezone: 'UTC' }),
        isZoneless: !hasUtcTime(entry),
        read: () => zip.openReadStreamPromise(entry),
      };
    }
  } finally {
    if (zip.isOpen) zip.close();
  }
}

const unicodePathField = 0x7075;

function getEntryName({ fileNameRaw, extraFields, generalPurposeBitFlag }: Entry): Buffer {
  const name = extraFields.some(({ id }) => id === unicodePathField)
    ? Buffer.from(getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false))
    : fileNameRaw;
  // Windows separates folders with backslashes, but in Shift JIS that byte can also be half of a
  // character.
  if (!name.includes('\\') || !decodeName(name)[0]!.name.includes('\\')) return name;
  return Buffer.from(name.toString('latin1').replaceAll('\\', '/'), 'latin1');
}

async function* readTarEntries(path: string): AsyncGenerator<ArchiveEntry> {
  const archive = extract({ filenameEncoding: 'latin1' } as object);
  const unzip = getFileKind(path) === 'tar.gz' ? [createGunzip()] : [];
  // Errors reach the loop below through the last stream.
  pipeline([createReadStream(encodePath(path)), ...unzip, archive], () => {});
  for await (const entry of archive) {
    const { name, type, size = 0, mtime = new Date(0) } = entry.header;
    const { pax } = entry.header as { pax?: { path?: string } };
    const isFile = type === 'file' || type === 'contiguous-file';
    yield {
      name: Buffer.from(name, pax?.path ? 'utf8' : 'latin1'),
      kind: isFile ? 'file' : type === 'directory' ? 'folder' : 'link',
      size,
      modifiedAt: mtime,
      read: async () => entry as AsyncIterable<Uint8Array>,
    };
    entry.resume();
  }
}
