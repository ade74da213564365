import { resolve } from 'node:path';
import { MachineFault, toMissingPackageFault } from '../grader/index.ts';
import { commandForRights, isInOwnFolder } from '../learner/index.ts';
import { isWindows, windowsAdvice } from '../platform/index.ts';

/** What a full disk and the like mean, by the codes of the system and of SQLite. */
const troubles: Readonly<Record<string, readonly [what: string, fix: string]>> = {
  ENOSPC: ['The disk is full.', 'Free up some space'],
  EDQUOT: ["You've exceeded your disk quota.", 'Free up some space'],
  SQLITE_FULL: ['The disk is full.', 'Free up some space'],
  EROFS: ['This disk is read-only.', 'Choose a directory on another disk'],
  EACCES: ['Permission denied for this file.', 'Change its permissions'],
  EPERM: ['Permission denied for this file.', 'Change its permissions'],
  SQLITE_READONLY: ["Can't write to the class database.", 'Change its owner or permissions'],
  SQLITE_CANTOPEN: ["Can't open the class database.", 'Change its owner or permissions'],
  SQLITE_IOERR: ['A disk I/O error occurred.', 'Check the disk and its free space'],
  ELOOP: ['This path is a symbolic link loop.', 'Choose another path'],
  ENAMETOOLONG: ['This file name is too long.', 'Choose a shorter one'],
  EIO: ['A disk I/O error occurred.', 'Check the disk'],
  EMFILE: ['Too many files are open.', 'Close other programs, or raise the limit (ulimit -n)'],
  ENFILE: ['Too many files are open.', 'Close other programs'],
  ECLUSTER: [
    "Your cluster couldn't complete the operation.",
    'Find out why (npx course cluster status)',
  ],
  SQLITE_BUSY: [
    "Another command is using this class, or its directory is on a network drive that doesn't support locking.",
    'Wait for the other command to finish or, on a network drive, choose a local output directory',
  ],
};

/** An error that comes from the machine, not from the course, in words with what to do; undefined for any other. */
export function tellMachineTrouble(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const fault = error instanceof MachineFault ? error : toMissingPackageFault(error);
  if (fault) return fault.message;
  const { code = '', path } = error as NodeJS.ErrnoException;
  // SQLite's extended codes go on behind its plain ones: SQLITE_IOERR_WRITE.
  const [plain] = /^SQLITE_[A-Z]+/.exec(code) ?? [code];
  const trouble = troubles[plain];
  if (!trouble) return undefined;
  const [what, general] = trouble;
  const isForbidden = path !== undefined && (code === 'EACCES' || code === 'EPERM');
  const fix = isForbidden ? adviseOnRights(path) : general;
  return `${what} (${path ?? error.message})\n${fix}, then run the same command again.`;
}

function adviseOnRights(path: string): string {
  if (isWindows) return windowsAdvice.heldFile;
  return isInOwnFolder(resolve(path))
    ? `Fix the permissions with ${commandForRights(resolve(path))}`
    : 'Choose a directory that you own';
}
