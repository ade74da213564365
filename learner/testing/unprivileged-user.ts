import { chmodSync } from 'node:fs';
import { dirname } from 'node:path';
import { statePath, type Workspace } from '../workspace.ts';

/**
 * The uid of `nobody` if the tests run as root, which bypasses permission checks. Undefined
 * otherwise.
 */
export const nobodyUid = process.getuid?.() === 0 ? 65_534 : undefined;

/** Runs `action` while the workspace is read-only. */
export function whileReadOnly<T>(workspace: Workspace, action: () => T): T {
  chmodSync(dirname(workspace.dir), 0o755);
  chmodSync(statePath(workspace.dir), 0o555);
  try {
    return asUnprivilegedUser(action);
  } finally {
    chmodSync(statePath(workspace.dir), 0o755);
  }
}

/** Runs `action` without root privileges. */
export function asUnprivilegedUser<T>(action: () => T): T {
  if (nobodyUid === undefined) return action();
  process.setegid?.(nobodyUid);
  process.seteuid?.(nobodyUid);
  try {
    return action();
  } finally {
    process.seteuid?.(0);
    process.setegid?.(0);
  }
}
