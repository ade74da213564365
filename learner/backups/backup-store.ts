import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { createFile } from '../disk/create-file.ts';
import { unlessMissing } from '../disk/disk-errors.ts';
import { statePath, type Workspace } from '../workspace.ts';

/**
 * Saves a backup under `.course/backups/` and returns its name, such as
 * `etcd/mvcc-store/0003-1f0c9a2b.ts` (a counter and a SHA-256 prefix). Identical content is stored
 * only once, and nothing is ever overwritten.
 */
export function saveBackup(workspace: Workspace, exercise: string, text: Uint8Array): string {
  const suffix = `-${createHash('sha256').update(text).digest('hex').slice(0, 8)}.ts`;
  const names = listBackups(workspace, exercise);
  const duplicate = names.find(
    (name) => name.endsWith(suffix) && readBackup(workspace, name)?.equals(text),
  );
  if (duplicate) return duplicate;
  for (let number = lastNumber(names) + 1; ; number++) {
    const name = `${exercise}/${String(number).padStart(4, '0')}${suffix}`;
    const tempDir = statePath(workspace.dir, 'tmp');
    if (createFile(getBackupPath(workspace, name), text, tempDir)) return name;
  }
}

/** Lists the names of an exercise's backups, oldest first. */
export function listBackups(workspace: Workspace, exercise: string): string[] {
  const files = unlessMissing(() => readdirSync(getBackupPath(workspace, exercise)), []);
  return files.sort().map((file) => `${exercise}/${file}`);
}

/** Reads a backup. Returns null if it was deleted. */
export function readBackup(workspace: Workspace, name: string): Buffer | null {
  return unlessMissing(() => readFileSync(getBackupPath(workspace, name)), null);
}

/** Returns the absolute path of a backup. */
export function getBackupPath(workspace: Workspace, name: string): string {
  return statePath(workspace.dir, 'backups', ...name.split('/'));
}

function lastNumber(names: readonly string[]): number {
  return Math.max(0, ...names.map((name) => Number.parseInt(name.split('/').at(-1)!, 10) || 0));
}
