import { existsSync } from 'node:fs';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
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
  checkWorkspaceExists(dir);
  lockedDirs.add(dir);
  try {
    return withDiskErrors(dir, () => withLock(statePath(dir, 'progress.lock'), action));
  } finally {
    lockedDirs.delete(dir);
  }
}

/** Throws UsageError if a workspace that's open has been moved or deleted. */
export function checkWorkspaceExists(dir: string): void {
  if (existsSync(statePath(dir))) return;
  throw new UsageError(
    t('Your workspace is gone. Quit, then launch again from its parent directory.'),
    t('If {dir} was moved or deleted, point to your workspace with --workspace DIR.', { dir }),
  );
}
