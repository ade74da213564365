import { statePath } from '../state-path.ts';
import { withDiskErrors } from './disk-errors.ts';
import { withLock } from './lock.ts';

const lockedDirs = new Set<string>();

/**
 * Runs `action` while holding the lock on a workspace's progress, its saved versions and their
 * mirror. Calls can be nested. Disk errors become UsageErrors. Taking the lock fails if `.course/`
 * is gone, so a running UI never recreates part of a workspace that was deleted.
 */
export function withStateLock<T>(dir: string, action: () => T): T {
  if (lockedDirs.has(dir)) return action();
  lockedDirs.add(dir);
  try {
    return withDiskErrors(dir, () => withLock(statePath(dir, 'progress.lock'), action));
  } finally {
    lockedDirs.delete(dir);
  }
}
