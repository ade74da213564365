// An accident can put gigabytes in an exercise's file. The course still backs it up and restores
// it, but never holds it in memory.
import { createHash } from 'node:crypto';
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { maxLoadedBytes, type Sources } from '../../grader/index.ts';

/** A file that's too large to load, as it was when `readContent` saw it. */
interface LargeFile {
  readonly path: string;
  readonly length: number;
  readonly hash: string;
}

export type FileContent = Buffer | LargeFile;

/** Like `Sources`, for files of any size. */
export type Files = ReadonlyMap<string, FileContent>;

export const hashLength = 32;
const chunkBytes = 1024 * 1024;

export function readContent(path: string): FileContent {
  const { size } = statSync(path);
  return size > maxLoadedBytes ? { path, length: size, hash: hashFile(path) } : readFileSync(path);
}

export function hashContent(content: FileContent | string): string {
  if (typeof content !== 'string' && 'hash' in content) return content.hash;
  return createHash('sha256').update(content).digest('hex').slice(0, hashLength);
}

/** Returns the code in a file. A large one has none that the course could run or compare. */
export function toCode(content: FileContent | null | undefined): Buffer {
  return !content || 'hash' in content ? Buffer.alloc(0) : content;
}

export function toSources(files: Files): Sources {
  return new Map([...files].map(([file, content]) => [file, toCode(content)]));
}

function hashFile(path: string): string {
  const hash = createHash('sha256');
  const chunk = Buffer.alloc(chunkBytes);
  const fd = openSync(path, 'r');
  try {
    for (let length = readSync(fd, chunk, 0, chunkBytes, null); length > 0;) {
      hash.update(chunk.subarray(0, length));
      length = readSync(fd, chunk, 0, chunkBytes, null);
    }
  } finally {
    closeSync(fd);
  }
  return hash.digest('hex').slice(0, hashLength);
}
