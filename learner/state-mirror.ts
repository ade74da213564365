import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, realpathSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { getUserDirectory } from '../platform/index.ts';
import { statePath } from './workspace.ts';

/**
 * The state that can't be regenerated: the learner's progress, and backups of files that a reset or
 * update replaced.
 */
const mirroredEntries = ['progress.json', 'backups'] as const;

/**
 * Mirrors one entry to a directory outside the workspace, because `git clean -x` deletes the
 * git-ignored `.course/`. Never throws, since the workspace's copy is the primary one.
 */
export function mirrorState(dir: string, entry: (typeof mirroredEntries)[number]): void {
  try {
    const mirror = getMirrorDir(dir);
    if (mirror === undefined) return;
    // Copy everything the first time, because older course versions kept no mirror.
    const isNew = mkdirSync(mirror, { recursive: true, mode: 0o700 }) !== undefined;
    for (const name of isNew ? mirroredEntries : [entry])
      replaceWithCopy(statePath(dir, name), join(mirror, name));
  } catch {
    // For example, the home directory is full or read-only.
  }
}

/**
 * Restores the mirrored state to a workspace that has lost its `.course/`. Returns the mirror
 * directory, or null if there is none.
 */
export function restoreFromMirror(dir: string): string | null {
  const mirror = getMirrorDir(dir);
  if (mirror === undefined || !existsSync(join(mirror, mirroredEntries[0]))) return null;
  for (const name of mirroredEntries) replaceWithCopy(join(mirror, name), statePath(dir, name));
  return mirror;
}

/** Returns the workspace's mirror directory, which is keyed by a hash of its path. */
function getMirrorDir(dir: string): string | undefined {
  const folder = getUserDirectory('data');
  const name = createHash('sha256').update(realpathSync(dir)).digest('hex').slice(0, 16);
  return folder && join(folder, 'workspaces', name);
}

function replaceWithCopy(from: string, to: string): void {
  if (!existsSync(from)) return;
  cpSync(from, `${to}.new`, { recursive: true });
  rmSync(to, { recursive: true, force: true });
  renameSync(`${to}.new`, to);
}
