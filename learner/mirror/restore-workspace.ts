import { randomUUID } from 'node:crypto';
import { cpSync, existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type CourseContents, createWorkspace } from '../create-workspace.ts';
import { withDiskErrors } from '../disk/disk-errors.ts';
import { ensureOwnedDir } from '../disk/owner.ts';
import { withStateLock } from '../disk/state-lock.ts';
import { tryList } from '../disk/try-read.ts';
import { planRestore } from '../versions/lost-files.ts';
import { replaceFiles } from '../versions/replace-files.ts';
import { statePath, type Workspace } from '../workspace.ts';
import type { LostWorkspace } from './lost-workspaces.ts';
import { readLabel, toRealPath, writeLabel } from './mirror-store.ts';
import { pullState } from './pull-and-push.ts';
import { mirrorAssignments, syncMirror } from './sync-mirror.ts';

/**
 * Recreates a lost workspace with its progress, versions and assignments, or adds them to the one
 * that has taken its place. Only writes files that are missing, and returns those with code.
 */
export function restoreWorkspace(
  { dir, mirror }: LostWorkspace,
  contents: CourseContents,
): { workspace: Workspace; files: string[] } {
  withDiskErrors(dir, () => ensureOwnedDir(statePath(dir)));
  withStateLock(dir, () => takeOverMirror(mirror, dir));
  // The files come first, as in a git clone, so that only the other exercises get stubs.
  const partial = { dir, id: '', courseVersion: contents.courseVersion };
  const restored = planRestore(partial, contents.exercises).flatMap((replacement) => {
    const missing = [...replacement.files].filter(([file]) => !existsSync(join(dir, file)));
    return replaceFiles(partial, { ...replacement, files: new Map(missing) });
  });
  const { workspace } = createWorkspace(dir, contents);
  return { workspace, files: restored.map(({ file }) => file).sort() };
}

/** Gives the workspace and the mirror the same id, so that the mirror no longer counts as lost. */
function takeOverMirror(mirror: string, dir: string): void {
  const theirs = readLabel(mirror);
  const id = readLabel(statePath(dir))?.id ?? theirs?.id ?? randomUUID();
  const label = { id, dir: toRealPath(dir) };
  const assignments = tryList(join(mirror, 'assignments'));
  for (const path of assignments) cpSync(path, join(dir, basename(path)), { force: false });
  pullState(mirror, dir);
  writeLabel(statePath(dir), label);
  if (theirs?.id !== id || theirs.movedTo) writeLabel(mirror, label);
  syncMirror(dir);
  mirrorAssignments(
    dir,
    assignments.map((path) => basename(path)),
  );
}
