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

/** Neither follows a link nor waits for a writer of a named pipe. */
const openFlags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;

/** A learner's folder: gives ordinary files below it, and nothing to which a link leads. */
export class SubmissionFolder {
  private readonly realRoot: string;

  /** Throws SubmissionProblem when there is no such folder. */
  constructor(root: string) {
    try {
      this.realRoot = realpathSync(root);
    } catch {
      throw new SubmissionProblem('missing', `the directory ${root} doesn't exist`);
    }
  }

  /** True for an ordinary file, `file` being relative with `/`. */
  holds(file: string): boolean {
    try {
      return lstatSync(join(this.realRoot, file)).isFile();
    } catch {
      return false;
    }
  }

  /** The text of a file. Throws SubmissionProblem. */
  read(file: string): string {
    const path = join(this.realRoot, file);
    if (!this.holds(file))
      throw new SubmissionProblem('missing', `${file} is missing or isn't a regular file`);
    if (!this.contains(realpathSync(dirname(path))))
      throw new SubmissionProblem(
        'unreadable',
        `${file} is outside the workspace: a directory in its path is a symlink`,
      );
    return readOrdinary(path, file);
  }

  private contains(folder: string): boolean {
    const inside = relative(this.realRoot, folder);
    return inside === '' || (inside !== '..' && !inside.startsWith(`..${sep}`));
  }
}

/** Reads what was opened, not what the path names by then. */
function readOrdinary(path: string, file: string): string {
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

/** Some editors on Windows save UTF-16, which begins with a mark. TypeScript reads it, too. */
function decodeText(bytes: Uint8Array): string {
  const mark = bytes.length > 1 ? (bytes[0]! << 8) | bytes[1]! : 0;
  const encoding = mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : undefined;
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
