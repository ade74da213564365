import {
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
} from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { SubmissionProblem } from '../engine/submission/submission-problem.ts';
import { maxFileBytes } from '../max-file-size.ts';
import type { DirectoryEntry } from './resolve-import.ts';
import type { FileSource } from './source-tree.ts';

/** Don't follow symlinks, and don't block on a named pipe. */
const openFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;

/**
 * Safe read access to a learner's directory: only regular files inside it, and nothing that a
 * symlink leads to outside.
 */
export class SubmissionFolder implements FileSource {
  constructor(
    private readonly root: string,
    private readonly maxBytes: number = maxFileBytes,
  ) {}

  list(dir: string): DirectoryEntry[] {
    try {
      return readdirSync(join(this.root, dir), { withFileTypes: true }).map((entry) => {
        // A listing on Windows reports a cloud drive's files as links, but lstat doesn't.
        const stat = entry.isSymbolicLink() ? lstatSync(join(this.root, dir, entry.name)) : entry;
        const kind = stat.isSymbolicLink() ? 'link' : stat.isDirectory() ? 'directory' : 'file';
        return { name: entry.name, kind };
      });
    } catch {
      return [];
    }
  }

  read(file: string): Buffer {
    const path = join(this.root, file);
    const dir = this.findRealDirectory(path);
    if (dir === null)
      throw new SubmissionProblem('missing', `${file} is missing or isn't a regular file`);
    if (dir.split(sep)[0] === '..')
      throw new SubmissionProblem(
        'unreadable',
        `${file} is outside the workspace: a directory in its path is a symlink`,
      );
    return readRegularFile(path, file, this.maxBytes);
  }

  /** Returns where a regular file really is, relative to the root, or null if there is none. */
  private findRealDirectory(path: string): string | null {
    try {
      if (!lstatSync(path).isFile()) return null;
      return relative(realpathSync(this.root), realpathSync(dirname(path)));
    } catch {
      return null;
    }
  }
}

/**
 * Checks and reads the open descriptor rather than the path, which could be swapped in the
 * meantime.
 */
function readRegularFile(path: string, file: string, maxBytes: number): Buffer {
  const fd = openFile(path, file);
  try {
    const stat = fstatSync(fd);
    if (!stat.isFile()) throw new SubmissionProblem('missing', `${file} isn't a regular file`);
    if (stat.size > maxBytes)
      throw new SubmissionProblem(
        'unreadable',
        `${file} is ${stat.size} bytes; the limit is ${maxFileBytes}`,
      );
    const buffer = Buffer.alloc(stat.size);
    return buffer.subarray(0, stat.size && readSync(fd, buffer, 0, stat.size, 0));
  } finally {
    closeSync(fd);
  }
}

function openFile(path: string, file: string): number {
  try {
    return openSync(path, openFlags);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new SubmissionProblem('unreadable', `${file} can't be read (${code})`);
  }
}
