import { tmpdir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { MachineFault, toMissingPackageFault } from '../grader/index.ts';
import { isWindows, suggestPermissionFix } from '../platform/index.ts';

/** Explanations and fixes for problems such as a full disk, by system or SQLite error code. */
const systemErrors: Readonly<Record<string, readonly [problem: string, fix: string]>> = {
  ENOSPC: ['The disk is full.', 'Free up some space'],
  EDQUOT: ["You've exceeded your disk quota.", 'Free up some space'],
  SQLITE_FULL: ['The disk is full.', 'Free up some space'],
  EFBIG: ['A file is too large.', 'Choose another disk, or raise the limit (ulimit -f)'],
  SQLITE_CORRUPT: ['The class database is damaged.', 'Restore class.db from a backup'],
  EROFS: ['This disk is read-only.', 'Choose a directory on another disk'],
  EACCES: ['Permission denied for this file.', 'Change its permissions'],
  EPERM: ['Permission denied for this file.', 'Change its permissions'],
  SQLITE_READONLY: ["Can't write to the class database.", 'Change its owner or permissions'],
  SQLITE_READONLY_DIRECTORY: [
    "Can't write to the class's directory.",
    'Change its owner or permissions',
  ],
  SQLITE_CANTOPEN: ["Can't open the class database.", 'Change its owner or permissions'],
  SQLITE_IOERR: ['A disk I/O error occurred.', 'Check file permissions and disk space'],
  ELOOP: ['This path is a symbolic link loop.', 'Choose another path'],
  ENOTDIR: ['Part of this path is a file, not a directory.', 'Check the path'],
  ENAMETOOLONG: ['This file name is too long.', 'Choose a shorter one'],
  EIO: ['A disk I/O error occurred.', 'Check the disk'],
  EMFILE: ['Too many files are open.', 'Close other programs, or raise the limit (ulimit -n)'],
  ENFILE: ['Too many files are open.', 'Close other programs'],
  ECLUSTER: [
    "Your cluster couldn't complete the operation.",
    'Find out why (npx course cluster status)',
  ],
  SQLITE_BUSY: ['Another command is using this class.', 'Wait for it to finish'],
  ENOLCK: [
    "This disk doesn't support file locks, which a class needs.",
    'Keep the output directory on a local disk',
  ],
};

/**
 * Explains an error caused by the user's machine and how to fix it. Returns undefined for any other
 * error.
 */
export function describeSystemError(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const machineError = error instanceof MachineFault ? error : toMissingPackageFault(error);
  if (machineError) return machineError.message;
  const { code = '', path, syscall } = error as NodeJS.ErrnoException;
  if (code === 'ENOENT' && syscall === 'uv_cwd')
    return 'The current directory has been deleted.\nRun `cd ..`, then run the same command again.';
  if (path && resolve(syscall === 'mkdtemp' ? dirname(path) : path) === resolve(tmpdir()))
    return `Can't use the temporary directory ${tmpdir()} (${code}).\nSet ${isWindows ? 'TEMP' : 'TMPDIR'} to a writable directory with free space, then run the same command again.`;
  const explanation = systemErrors[code];
  if (!explanation) return undefined;
  const [problem, defaultFix] = explanation;
  const isForbidden = path !== undefined && (code === 'EACCES' || code === 'EPERM');
  const fix = isForbidden ? suggestPermissionFix(path) : defaultFix;
  // A failed write doesn't say which disk it was on.
  const where = !path && fix.endsWith('space') ? ` (also check ${tmpdir()})` : '';
  return `${problem} (${path ?? error.message})\n${fix}${where}, then run the same command again.`;
}
