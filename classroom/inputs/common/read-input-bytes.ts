import { closeSync, openSync, readSync } from 'node:fs';
import { suggestPermissionFix } from '../../../platform/index.ts';
import { ClassInputError } from './class-input-error.ts';
import { isForbidden } from './file-errors.ts';

export type InputKind = 'assignment' | 'roster' | 'table';

const mebibyte = 1024 * 1024;
const maxMiB: Readonly<Record<InputKind, number>> = { assignment: 1, roster: 32, table: 32 };
/** A workbook can have images. Its cells have limits of their own. */
const maxWorkbookMiB = 256;

/**
 * Reads the raw bytes of a file that the teacher specified. Throws ClassInputError if it can't be
 * read or is too large.
 */
export function readInputBytes(path: string, kind: InputKind): Uint8Array {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for (const chunk of readChunks(path, kind)) {
    chunks.push(chunk);
    bytes += chunk.length;
    const isWorkbook =
      kind !== 'assignment' && chunks[0]!.toString('latin1', 0, 4) === 'PK\x03\x04';
    const limit = isWorkbook ? maxWorkbookMiB : maxMiB[kind];
    if (bytes > limit * mebibyte)
      throw new ClassInputError(
        `The ${kind} ${path} is too large. The limit is ${limit} MiB.`,
        "Check that it's the right file, and remove what this class doesn't need.",
      );
  }
  return Buffer.concat(chunks);
}

/** The file may be a pipe, whose size isn't known in advance. */
function* readChunks(path: string, kind: InputKind): Generator<Buffer> {
  const buffer = Buffer.alloc(64 * 1024);
  let fd: number | undefined;
  try {
    fd = openSync(path, 'r');
    for (let size = readSync(fd, buffer); size > 0; size = readSync(fd, buffer))
      yield Buffer.from(buffer.subarray(0, size));
  } catch (error) {
    throw toReadError(`the ${kind} ${path}`, error);
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}

/** Explains why one of the teacher's files, described by `what`, can't be read. */
export function toReadError(what: string, error: unknown): ClassInputError {
  return new ClassInputError(
    `Can't read ${what} (${(error as NodeJS.ErrnoException).code}).`,
    isForbidden(error)
      ? `${suggestPermissionFix(error.path)}, then run the same command again.`
      : 'Check the path.',
  );
}
