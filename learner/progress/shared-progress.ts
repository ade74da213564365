// Progress travels with git in `.course-progress/`. Each file there holds what was new when it was
// written, and merging all of them restores the whole.
//
// A file that git tracks is never changed or deleted, and a name is never used twice. That's the
// only layout that git never stumbles over: one shared file would cause conflicts, and even one
// file per computer would block `pull --rebase`, `checkout` and `stash pop` whenever it changed.
// Files that git doesn't track yet are replaced by a single one, so a commit adds at most one.
import { randomUUID } from 'node:crypto';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createFile } from '../disk/create-file.ts';
import { unlessMissing } from '../disk/disk-errors.ts';
import { readIfExists } from '../disk/try-read.ts';
import { listTrackedFiles } from '../git.ts';
import { statePath } from '../workspace.ts';
import { dateAnswers } from './merge-answers.ts';
import { diffProgress, mergeProgress } from './merge-progress.ts';
import { parseProgress, serializeSharedProgress } from './progress-format.ts';
import { noProgress, type Progress } from './progress-state.ts';

/** The directory of shared progress, relative to the workspace. */
export const sharedProgressFolder = '.course-progress';

/** Returns whether `progress` has been synchronized with the files that are there now. */
export function isInSync(dir: string, progress: Progress): boolean {
  const names = listSharedFiles(dir);
  if (progress.sharedFiles) return names.join() === progress.sharedFiles.join();
  return names.length === 0 && !hasChanges(noProgress, progress);
}

/** Returns whether `after` has anything to share that `before` lacks. */
export function hasChanges(before: Progress, after: Progress): boolean {
  return Object.keys(diffProgress(before, after)).length > 0;
}

/**
 * Merges the shared files into `progress`, shares what they lack, and returns the result. The
 * caller must hold the state lock.
 */
export function syncProgress(dir: string, progress: Progress): Progress {
  const folder = join(dir, sharedProgressFolder);
  const names = listSharedFiles(dir);
  const files = names.flatMap((name) => readSharedFile(folder, name) ?? []);
  // Earlier versions didn't date a corrected answer, but it's later than the files that they'd seen.
  const seen = files.filter(({ name }) => progress.sharedFiles?.includes(name));
  const merged = mergeFiles(dateAnswers(mergeFiles(noProgress, seen), progress, 0), files);
  if (!hasChanges(mergeFiles(noProgress, files), merged)) return { ...merged, sharedFiles: names };

  const tracked = listTrackedFiles(folder) ?? names;
  const kept = files.filter(({ name }) => tracked.includes(name));
  const replaced = files.filter((file) => !kept.includes(file)).map(({ name }) => name);
  const changes = diffProgress(mergeFiles(noProgress, kept), merged);
  const added = `${randomUUID()}.json`;
  createFile(join(folder, added), serializeSharedProgress(changes), statePath(dir, 'tmp'));
  for (const name of replaced) rmSync(join(folder, name), { force: true });
  const sharedFiles = [...names.filter((name) => !replaced.includes(name)), added].sort();
  return { ...merged, sharedFiles };
}

interface SharedFile {
  readonly name: string;
  readonly progress: Progress;
}

function mergeFiles(start: Progress, files: readonly SharedFile[]): Progress {
  return files.reduce((merged, file) => mergeProgress(merged, file.progress), start);
}

/** Lists the names of the files in `.course-progress/`. */
export function listSharedFiles(dir: string): string[] {
  const names = unlessMissing(() => readdirSync(join(dir, sharedProgressFolder)), []);
  return names.filter((name) => name.endsWith('.json')).sort();
}

/** Returns null for a damaged file, which is left alone. A computer that knows more shares it again. */
function readSharedFile(folder: string, name: string): SharedFile | null {
  const path = join(folder, name);
  const progress = parseProgress(readIfExists(path) ?? '', path);
  return 'broken' in progress ? null : { name, progress };
}
