import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import * as v from 'valibot';
import { quoteShellArg, UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { invalidArchiveError } from './archive-error.ts';
import { type ArchiveLimits, Budget } from './budget.ts';
import {
  type Chunks,
  decompress,
  type FileRange,
  findUnreadableFormat,
  isCompressed,
  readRange,
  readTar,
} from './read-tar.ts';

export interface OpenArchiveOptions {
  /** An empty directory for a copy of the archive, which is needed if it's compressed or a pipe. */
  readonly scratch: string;
  readonly limits: ArchiveLimits;
  readonly signal?: AbortSignal | undefined;
  /** Receives the fraction of the file that has been read. */
  readonly onProgress: (fraction: number) => void;
}

/**
 * The files in an image archive, by name. They're read where they are, so none of their names ever
 * becomes a path on this computer.
 */
export class ImageArchive {
  readonly #members = new Map<string, FileRange>();
  /** Docker before version 25 stores a repeated layer as a link to its first copy. */
  readonly #links = new Map<string, string>();

  private constructor(readonly budget: Budget) {}

  /** Finds the files in an archive. Throws UsageError. */
  static async open(path: string, options: OpenArchiveOptions): Promise<ImageArchive> {
    const archive = new ImageArchive(new Budget(options.limits));
    const tar = await toPlainTar(path, options);
    const onData = (_: Buffer, bytesRead: number) => options.onProgress(bytesRead / tar.size);
    await readTar(tar, { signal: options.signal, onData }, (header) => {
      const { type, byteOffset: start, size = 0, linkname } = header;
      const name = posix.resolve('/', header.name);
      archive.budget.spend('members');
      archive.budget.spend('pathBytes', name.length + (linkname?.length ?? 0));
      if (type === 'file') archive.#members.set(name, { path: tar.path, start, size });
      if (type === 'symlink') archive.#links.set(name, posix.resolve(name, '..', linkname ?? ''));
      if (type === 'link') archive.#links.set(name, posix.resolve('/', linkname ?? ''));
    });
    return archive;
  }

  has(name: string): boolean {
    return this.#find(name) !== undefined;
  }

  /** Throws UsageError if the archive has no such file. */
  get(name: string): FileRange {
    const member = this.#find(name);
    if (member) return member;
    throw invalidArchiveError(t('{name} is missing.', { name }));
  }

  /** Reads a JSON file of this shape, and computes its digest. Throws UsageError. */
  readJson<Value>(
    name: string,
    schema: v.GenericSchema<unknown, Value>,
  ): { value: Value; digest: string } {
    const member = this.get(name);
    this.budget.spend('jsonBytes', member.size);
    const bytes = readRange(member);
    const hash = createHash('sha256').update(bytes).digest('hex');
    // Builders name these files after their digests.
    const claimedHash = /(?:^|sha256[/:])([\da-f]{64})(?:\.json)?$/.exec(name)?.[1] ?? hash;
    if (claimedHash !== hash)
      throw invalidArchiveError(t("{name} doesn't match its digest.", { name }));
    try {
      return { value: v.parse(schema, JSON.parse(bytes.toString())), digest: `sha256:${hash}` };
    } catch (error) {
      const detail = (error as Error).message.slice(0, 200);
      throw invalidArchiveError(t('{name} is invalid ({detail}).', { name, detail }), error);
    }
  }

  #find(name: string): FileRange | undefined {
    const path = posix.resolve('/', name);
    return this.#members.get(this.#links.get(path) ?? path);
  }
}

/** Returns an uncompressed file with the archive's contents, in which we can seek. */
async function toPlainTar(path: string, options: OpenArchiveOptions): Promise<FileRange> {
  const { scratch, limits, signal, onProgress } = options;
  const file = toRange(statSync(path).isFile() ? path : await savePipe(path, options));
  const format = findUnreadableFormat(file);
  if (format)
    throw new UsageError(
      t("This archive is compressed with {format}, which the course can't read.", { format }),
      t('To decompress and load it, run: {format} -dc {path} | npx course cluster load -', {
        format,
        path: path.startsWith('/dev/') ? 'FILE' : quoteShellArg(path),
      }),
    );
  if (!isCompressed(file)) return file;
  const copy = join(scratch, 'archive.tar');
  const budget = new Budget(limits);
  const onData = (chunk: Buffer, bytesRead: number) => {
    budget.spend('bytes', chunk.length);
    onProgress(bytesRead / file.size);
  };
  await decompress(file, { signal, onData }, createWriteStream(copy));
  return toRange(copy);
}

async function savePipe(path: string, options: OpenArchiveOptions): Promise<string> {
  const copy = join(options.scratch, 'pipe');
  const budget = new Budget(options.limits);
  async function* measure(chunks: Chunks): Chunks {
    for await (const chunk of chunks) {
      budget.spend('bytes', chunk.length);
      yield chunk;
    }
  }
  const source = path === '/dev/stdin' ? process.stdin : createReadStream(path);
  await pipeline(source, measure, createWriteStream(copy), { signal: options.signal }).finally(() =>
    options.signal?.throwIfAborted(),
  );
  return copy;
}

function toRange(path: string): FileRange {
  return { path, start: 0, size: statSync(path).size };
}
