import { close, constants, createReadStream, openSync, readSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { pipeline, type Readable, Transform } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { extract } from 'tar-stream';
import {
  type Entry,
  fromRandomAccessReaderPromise,
  getFileNameLowLevel,
  RandomAccessReader,
  type ZipFile,
} from 'yauzl';
import { type EntryKind, getFileKind } from '../entry.ts';
import { decodeName, encodePath } from '../file-name.ts';
import { IntakeProblem, linkAdvice } from '../intake-problem.ts';

/** A file, folder or link in a class's download or a student's archive. */
export interface ArchiveEntry {
  /**
   * The raw bytes, because the code page can only be inferred from the roster. Path segments are
   * separated by `/`.
   */
  readonly name: Buffer;
  readonly kind: 'file' | 'folder' | 'link';
  readonly size: number;
  /** Only a zip compresses each entry on its own. */
  readonly packedSize?: number;
  readonly modifiedAt: Date;
  /** True if `modifiedAt` is a local time, which was read as if it were UTC. */
  readonly isZoneless?: boolean;
  /** Why it doesn't count as a readable file in a submission. */
  readonly problem: string | undefined;
  /** Returns the name as text, without help from the roster. */
  getDecodedName(): string;
  read(): Promise<AsyncIterable<Uint8Array>>;
}

/** Checks by file name whether `readArchiveEntries` supports a file. */
export function isArchive(path: string): boolean {
  return ['zip', 'tar', 'tar.gz'].includes(getFileKind(path));
}

/**
 * Yields the entries of a zip or tar archive. An entry is only readable until the next one is
 * requested. Library errors propagate unchanged. A tar archive is unpacked even where it isn't read,
 * so it throws IntakeProblem after `maxTarBytes`.
 */
export function readArchiveEntries(
  path: string,
  kind: EntryKind = getFileKind(path),
  maxTarBytes: number = Infinity,
): AsyncGenerator<ArchiveEntry> {
  return kind === 'zip' ? readZipEntries(path) : readTarEntries(path, kind, maxTarBytes);
}

/**
 * Like `readArchiveEntries`, but skips an entry that a later file would overwrite. Updating an
 * archive, as `tar -u` does, appends the new version and leaves the old one in place.
 */
export async function* readLatestEntries(
  ...archive: Parameters<typeof readArchiveEntries>
): AsyncGenerator<ArchiveEntry> {
  const getPath = ({ name }: ArchiveEntry) => posix.normalize(name.toString('latin1'));
  const lastIndexes = new Map<string, number>();
  let index = 0;
  try {
    for await (const entry of readArchiveEntries(...archive)) {
      // If tar is given a path twice, it stores the second as a link to the first.
      if (entry.kind === 'file') lastIndexes.set(getPath(entry), index);
      index += 1;
    }
  } catch {
    // The second pass throws the same error, after yielding the entries before it.
  }
  index = 0;
  for await (const entry of readArchiveEntries(...archive)) {
    if (index >= (lastIndexes.get(getPath(entry)) ?? 0)) yield entry;
    index += 1;
  }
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
  const { size } = statSync(file);
  const reader = new FileReader(file);
  // We decode names ourselves, because the library rejects the whole archive if one path escapes it.
  const options = { autoClose: false, decodeStrings: false };
  return fromRandomAccessReaderPromise(reader, size, options).catch((error: unknown) => {
    reader.close(() => {});
    throw error;
  });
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
      const name = toForwardSlashes(getStoredName(entry));
      const isLink = getFileType(entry) === constants.S_IFLNK;
      yield {
        name,
        kind: name.toString('latin1').endsWith('/') ? 'folder' : isLink ? 'link' : 'file',
        size: entry.uncompressedSize,
        packedSize: entry.compressedSize,
        modifiedAt: entry.getLastModDate({ timezone: 'UTC' }),
        isZoneless: !hasUtcTime(entry),
        problem: findProblem(entry),
        getDecodedName: () => decodePath(name),
        read: () => zip.openReadStreamPromise(entry),
      };
    }
  } finally {
    if (zip.isOpen) zip.close();
  }
}

const unicodePathField = 0x7075;

/** Regardless of the flags, archivers write either UTF-8 or the local code page. */
function getStoredName({ fileNameRaw, extraFields, generalPurposeBitFlag }: Entry): Buffer {
  return extraFields.some(({ id }) => id === unicodePathField)
    ? Buffer.from(getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false))
    : fileNameRaw;
}

/**
 * Some Windows tools separate folders with backslashes, in violation of APPNOTE.TXT 4.4.17. But in
 * Shift JIS, that byte can also be half of a character.
 */
function toForwardSlashes(name: Buffer): Buffer {
  if (!name.includes('\\') || decodeName(name).some((one) => !one.name.includes('\\'))) return name;
  return Buffer.from(name.toString('latin1').replaceAll('\\', '/'), 'latin1');
}

/** Decodes each segment on its own, so that a folder has the same name for all of its files. */
function decodePath(path: Buffer): string {
  const segments = path.toString('latin1').split('/');
  const names = segments.map((segment) => decodeName(Buffer.from(segment, 'latin1'))[0]!.name);
  return names.join('/').replace(/\\\/?/g, '/');
}

/** Zips created on Unix store the file mode in the upper 16 bits of the attributes, or else 0. */
function getFileType({ externalFileAttributes }: Entry): number {
  return (externalFileAttributes >>> 16) & constants.S_IFMT;
}

function findProblem(entry: Entry): string | undefined {
  const isFromUnix = entry.versionMadeBy >>> 8 === 3;
  if (isFromUnix && ![0, constants.S_IFREG].includes(getFileType(entry))) return linkAdvice;
  if (entry.canDecodeFileData()) return undefined;
  return entry.isEncrypted()
    ? "it's encrypted. Ask for an archive without a password"
    : "its compression method isn't supported. Unpack the archive in place";
}

/**
 * An entry's basic time has no zone, but many archivers add a UTC time in an extra field: 0x5455
 * (extended timestamp) or 0x000a (NTFS).
 */
function hasUtcTime({ extraFields }: Entry): boolean {
  return extraFields.some(({ id }) => id === 0x5455 || id === 0x000a);
}

async function* readTarEntries(
  path: string,
  kind: EntryKind,
  maxBytes: number,
): AsyncGenerator<ArchiveEntry> {
  const archive = extract({ filenameEncoding: 'latin1' } as object);
  const unzip = kind === 'tar.gz' ? [createGunzip()] : [];
  // Errors reach the loop below through the last stream.
  pipeline([createReadStream(encodePath(path)), ...unzip, limitBytes(maxBytes), archive], () => {});
  for await (const entry of archive) {
    const { name, type, size = 0, mtime = new Date(0) } = entry.header;
    const { pax } = entry.header as { pax?: { path?: string } };
    const isFile = type === 'file' || type === 'contiguous-file';
    const rawName = Buffer.from(name, pax?.path ? 'utf8' : 'latin1');
    yield {
      name: rawName,
      kind: isFile ? 'file' : type === 'directory' ? 'folder' : 'link',
      size,
      modifiedAt: mtime,
      problem: isFile ? undefined : linkAdvice,
      getDecodedName: () => rawName.toString(),
      read: async () => entry as AsyncIterable<Uint8Array>,
    };
    entry.resume();
  }
}

/** Creates a pass-through stream that fails after `maxBytes`. */
function limitBytes(maxBytes: number): Transform {
  let bytes = 0;
  return new Transform({
    transform(chunk: Buffer, _, done) {
      bytes += chunk.length;
      if (bytes > maxBytes) done(new IntakeProblem(`it's more than ${maxBytes} bytes unpacked`));
      else done(null, chunk);
    },
  });
}
