// Streams tar files, which may be compressed, without holding them in memory.
import { closeSync, createReadStream, openSync, readSync } from 'node:fs';
import type { Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import zlib from 'node:zlib';
import { extract, type Header } from 'tar-stream';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { invalidArchiveError } from './archive-error.ts';

/** A part of a file on disk. */
export interface FileRange {
  readonly path: string;
  readonly start: number;
  readonly size: number;
}

export type Chunks = AsyncIterable<Buffer>;

export interface ReadOptions {
  readonly signal?: AbortSignal | undefined;
  /** Receives each chunk of the uncompressed data, and how many bytes of the range have been read. */
  readonly onData: (chunk: Buffer, bytesRead: number) => void;
}

/** A tar header, with the position of the entry's contents and its extended attributes. */
export type TarHeader = Header & {
  readonly byteOffset: number;
  readonly pax?: Readonly<Record<string, string>> | null;
};

const chunkSize = 1024 * 1024;
const gzipMagic = '1f8b';
const zstdMagic = '28b52ffd';
/** The compression formats that Node can't read, by the name of their program. */
const unreadableFormats = { xz: /^fd377a585a00/, bzip2: /^425a683.314159265359/ };

/** Calls `onEntry` for each entry of a tar file. It may leave an entry's contents unread. */
export async function readTar(
  range: FileRange,
  options: ReadOptions,
  onEntry: (header: TarHeader, contents: Chunks) => Promise<void> | void,
): Promise<void> {
  const tar = extract();
  /** Resolves with the error of the latest call, if it has one. */
  let handled: Promise<unknown> = Promise.resolve();
  tar.on('entry', (header, contents, next) => {
    // The pipeline reports the same error.
    contents.on('error', () => {});
    const handle = async () => {
      await onEntry(header as TarHeader, contents as Chunks);
      contents.resume();
      next();
    };
    handled = handle().catch((error) => {
      tar.destroy(error);
      return error;
    });
  });
  try {
    await decompress(range, options, tar as unknown as NodeJS.WritableStream);
  } catch (error) {
    // If `onEntry` fails to write, its loop destroys the stream, which then only looks truncated.
    const cause = await handled;
    throw isSystemError(cause) ? cause : error;
  }
}

/** Streams a range's uncompressed data to `destination`. Throws UsageError if it's damaged. */
export async function decompress(
  range: FileRange,
  { signal, onData }: ReadOptions,
  destination: NodeJS.WritableStream,
): Promise<void> {
  const { path, start, size } = range;
  if (size === 0) return;
  const decoders = createDecoders(range);
  const source = createReadStream(path, { start, end: start + size - 1, highWaterMark: chunkSize });
  async function* observe(chunks: Chunks): Chunks {
    for await (const chunk of chunks) {
      onData(chunk, source.bytesRead);
      yield chunk;
    }
  }
  try {
    await pipeline([source, ...decoders, observe as never, destination], { signal });
  } catch (error) {
    signal?.throwIfAborted();
    throw toArchiveError(error);
  }
}

export function isCompressed(range: FileRange): boolean {
  const magic = readMagic(range);
  return magic.startsWith(gzipMagic) || magic.startsWith(zstdMagic);
}

export function findUnreadableFormat(range: FileRange): string | undefined {
  const magic = readMagic(range);
  return Object.entries(unreadableFormats).find(([, pattern]) => pattern.test(magic))?.[0];
}

/** Reads a whole range into memory. */
export function readRange({ path, start, size }: FileRange): Buffer {
  const buffer = Buffer.alloc(size);
  const fd = openSync(path, 'r');
  try {
    readSync(fd, buffer, 0, size, start);
    return buffer;
  } finally {
    closeSync(fd);
  }
}

function readMagic(range: FileRange): string {
  return readRange({ ...range, size: Math.min(range.size, 10) }).toString('hex');
}

function createDecoders(range: FileRange): Transform[] {
  const magic = readMagic(range);
  if (magic.startsWith(gzipMagic)) return [zlib.createGunzip({ chunkSize })];
  const format = findUnreadableFormat(range);
  if (format)
    throw new UsageError(
      t("A layer of this image is compressed with {format}, which the course can't read.", {
        format,
      }),
      t('Load the archive with `podman load`, then save the image again with `podman save`.'),
    );
  return magic.startsWith(zstdMagic) ? [zlib.createZstdDecompress({ chunkSize })] : [];
}

/** An error that isn't ours or the operating system's comes from a decoder or the tar parser. */
function toArchiveError(error: unknown): unknown {
  if (error instanceof UsageError || isSystemError(error)) return error;
  const reason = t("it's incomplete, or it isn't a tar file ({detail}).", {
    detail: (error as Error).message,
  });
  return invalidArchiveError(reason, error);
}

function isSystemError(error: unknown): boolean {
  return error instanceof Error && 'syscall' in error;
}
