import {
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  openSync,
  readSync,
  realpathSync,
} from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { maxFileBytes } from '../../max-file-size.ts';
import { SubmissionProblem } from './submission-problem.ts';

/** Don't follow symlinks, and don't block on a named pipe. */
const openFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;

/**
 * Safe read access to a learner's directory: only regular files inside it, and nothing that a
 * symlink leads to outside.
 */
export class SubmissionFolder {
  private readonly realRoot: string;

  /** Throws SubmissionProblem if the directory doesn't exist. */
  constructor(root: string) {
    try {
      this.realRoot = realpathSync(root);
    } catch {
      throw new SubmissionProblem('missing', `the directory ${root} doesn't exist`);
    }
  }

  /** Returns whether `file` is a regular file. The path is relative and uses `/`. */
  hasFile(file: string): boolean {
    try {
      return lstatSync(join(this.realRoot, file)).isFile();
    } catch {
      return false;
    }
  }

  /** Reads a file as text. Throws SubmissionProblem. */
  read(file: string): string {
    const path = join(this.realRoot, file);
    if (!this.hasFile(file))
      throw new SubmissionProblem('missing', `${file} is missing or isn't a regular file`);
    if (!this.contains(realpathSync(dirname(path))))
      throw new SubmissionProblem(
        'unreadable',
        `${file} is outside the workspace: a directory in its path is a symlink`,
      );
    return readRegularFile(path, file);
  }

  private contains(folder: string): boolean {
    const relativePath = relative(this.realRoot, folder);
    return relativePath === '' || (relativePath !== '..' && !relativePath.startsWith(`..${sep}`));
  }
}

/**
 * Checks and reads the open descriptor rather than the path, which could be swapped in the
 * meantime.
 */
function readRegularFile(path: string, file: string): string {
  const fd = openFile(path, file);
  try {
    const stat = fstatSync(fd);
    if (!stat.isFile()) throw new SubmissionProblem('missing', `${file} isn't a regular file`);
    if (stat.size > maxFileBytes)
      throw new SubmissionProblem(
        'unreadable',
        `${file} is ${stat.size} bytes; the limit is ${maxFileBytes}`,
      );
    const buffer = Buffer.alloc(maxFileBytes);
    return decodeText(buffer.subarray(0, readSync(fd, buffer, 0, maxFileBytes, 0)));
  } finally {
    closeSync(fd);
  }
}

/**
 * Decodes UTF-8, or UTF-16 if there is a byte order mark. Some Windows editors save UTF-16, and
 * TypeScript accepts it.
 */
function decodeText(bytes: Uint8Array): string {
  const bom = bytes.length > 1 ? (bytes[0]! << 8) | bytes[1]! : 0;
  const encoding = bom === 0xfffe ? 'utf-16le' : bom === 0xfeff ? 'utf-16be' : undefined;
  return encoding ? new TextDecoder(encoding).decode(bytes) : Buffer.from(bytes).toString('utf8');
}

function openFile(path: string, file: string): number {
  try {
    return openSync(path, openFlags);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new SubmissionProblem('unreadable', `${file} can't be read (${code})`);
  }
}
