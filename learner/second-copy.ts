import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, realpathSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { personalFolder } from '../platform/index.ts';
import { statePath } from './workspace.ts';

/** What nobody can make anew: how far the learner is, and the texts that a reset or an update took away. */
const kept = ['progress.json', 'backups'] as const;

/**
 * Copies one of these out of the workspace, where `git clean -x` does not come: git ignores `.course/`. Never throws, because the
 * workspace's own is what counts.
 */
export function keepSecondCopy(dir: string, what: (typeof kept)[number]): void {
  try {
    const copy = findCopy(dir);
    if (copy === undefined) return;
    // The first time, there can be more: an older course has kept no copies.
    const isNew = mkdirSync(copy, { recursive: true, mode: 0o700 }) !== undefined;
    for (const each of isNew ? kept : [what]) copyPart(statePath(dir, each), join(copy, each));
  } catch {
    // A full or read-only home folder, say.
  }
}

/** Brings all of it back into a workspace that has lost its `.course/`. Gives the folder that it came from; null if there is none. */
export function bringBackProgress(dir: string): string | null {
  const copy = findCopy(dir);
  if (copy === undefined || !existsSync(join(copy, kept[0]))) return null;
  for (const each of kept) copyPart(join(copy, each), statePath(dir, each));
  return copy;
}

/** Each workspace has its own, by its path. */
function findCopy(dir: string): string | undefined {
  const folder = personalFolder('data');
  const name = createHash('sha256').update(realpathSync(dir)).digest('hex').slice(0, 16);
  return folder && join(folder, 'workspaces', name);
}

function copyPart(from: string, to: string): void {
  if (!existsSync(from)) return;
  cpSync(from, `${to}.new`, { recursive: true });
  rmSync(to, { recursive: true, force: true });
  renameSync(`${to}.new`, to);
}
