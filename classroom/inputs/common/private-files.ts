// Grades, feedback and students' code are private to the teacher, even on a shared computer.

import { chmodSync, mkdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const setgidBit = 0o2000;
const stickyBit = 0o1000;
/** Someone else owns the file, or its drive has no permissions, such as a USB stick or a share. */
const chmodRefusals = ['EPERM', 'EACCES', 'ENOTSUP', 'ENOSYS', 'EROFS', 'EINVAL'];

/** Creates a week's folder, or closes an existing one to other users. Its parents stay as they are. */
export function createPrivateFolder(path: string): void {
  mkdirSync(dirname(resolve(path)), { recursive: true });
  mkdirSync(path, { recursive: true, mode: getPrivateMask(path) & 0o777 });
  restrictToOwner(path);
}

/** Returns the mode for a private file at this path, and closes the file if it already exists. */
export function preparePrivateFile(path: string): number {
  if (statSync(path, { throwIfNoEntry: false })?.isFile()) restrictToOwner(path);
  return getPrivateMask(path) & 0o666;
}

/** Closes an existing file or folder to other users, if we're allowed to. */
export function restrictToOwner(path: string): void {
  const mode = statSync(path).mode & 0o7777;
  const restricted = mode & getPrivateMask(realpathSync(path));
  // A sticky folder, such as /tmp, is everyone's.
  if (restricted === mode || mode & stickyBit) return;
  try {
    chmodSync(path, restricted);
  } catch (error) {
    if (!chmodRefusals.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

/** All users of a Mac are in one group, so only a setgid parent shows that a group is meant to share. */
function getPrivateMask(path: string): number {
  return statSync(dirname(resolve(path))).mode & setgidBit ? 0o7770 : 0o7700;
}
