// The state that can't be regenerated is in `.course/`, so it follows a workspace that is moved or
// copied. Its mirror, in the user's data directory, survives `git clean -x` and `rm -rf`.
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { replaceFile } from '../disk/replace-file.ts';
import { withStateLock } from '../disk/state-lock.ts';
import { tryList, tryRead } from '../disk/try-read.ts';
import { statePath } from '../state-path.ts';
import { importLegacy } from '../versions/import-legacy.ts';
import { attachMirror, isAttached, labelMirror } from './attach-mirror.ts';
import { getMirrorDir, retireMirror, toRealPath, writeLabel } from './mirror-store.ts';
import { type MergeOptions, pullState, pushState } from './pull-and-push.ts';

/** The outcome of `syncMirror`. */
export interface MirrorStatus {
  /** Undefined if the user has no data directory. */
  readonly mirror: string | undefined;
  /** Whether the workspace was new to its mirror, for example because it was just cloned. */
  readonly isNewlyAttached: boolean;
  /** Whether the mirror had work that the workspace lacked. */
  readonly hasNewWork: boolean;
  /** Why the mirror may be out of date. */
  readonly error?: Error;
}

/** The workspaces whose last sync in this process failed. The next one merges everything. */
const outOfDate = new Set<string>();

/**
 * Merges a workspace's state with its mirror, in both directions. Never throws, because a full or
 * read-only home directory must not stop the course. Whatever was missed is copied by a later call.
 */
export function syncMirror(dir: string, options: MergeOptions = {}): MirrorStatus {
  const status = { mirror: getMirrorDir(dir), isNewlyAttached: false, hasNewWork: false };
  const { mirror } = status;
  try {
    withStateLock(dir, () => {
      if (!options.logs) importLegacy(statePath(dir), dir);
      if (mirror === undefined) return;
      status.isNewlyAttached = !isAttached(dir, mirror);
      const scope = status.isNewlyAttached || outOfDate.has(dir) ? { verify: true } : options;
      if (status.isNewlyAttached) status.hasNewWork = attachMirror(dir, mirror);
      if (pullState(mirror, dir, scope)) status.hasNewWork = true;
      labelMirror(dir, mirror, { withGit: !('logs' in scope) });
      pushState(dir, mirror, scope);
    });
    outOfDate.delete(dir);
    return status;
  } catch (error) {
    outOfDate.add(dir);
    // A disk error's wrapper would blame the workspace.
    return { ...status, error: ((error as Error).cause ?? error) as Error };
  }
}

/** Makes the workspace in `dir` a new one, which inherits nothing from any earlier one there. */
export function detachMirror(dir: string): void {
  writeLabel(statePath(dir), { id: randomUUID(), dir: toRealPath(dir) });
  withMirror(dir, retireMirror);
}

/** Makes the mirror hold exactly these assignment files. */
export function mirrorAssignments(dir: string, names: readonly string[]): void {
  withMirror(dir, (mirror) => {
    if (!isAttached(dir, mirror)) return;
    const folder = join(mirror, 'assignments');
    for (const path of tryList(folder)) {
      if (!names.includes(basename(path))) rmSync(path);
    }
    for (const name of names) {
      if (tryRead(join(dir, name)) !== tryRead(join(folder, name)))
        replaceFile(join(folder, name), readFileSync(join(dir, name)));
    }
  });
}

function withMirror(dir: string, action: (mirror: string) => void): void {
  const mirror = getMirrorDir(dir);
  try {
    if (mirror !== undefined && existsSync(mirror)) action(mirror);
  } catch (error) {
    // The next sync runs into the same problem with the disk, and reports it.
    if (!(error as NodeJS.ErrnoException).syscall) throw error;
  }
}
