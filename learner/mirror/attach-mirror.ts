// Decides whether the workspace at a path is the one whose mirror has that path's name. It may just
// as well be a new workspace or a friend's clone, which must not inherit the earlier one's work.
import { randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { tryRead } from '../disk/try-read.ts';
import { identifyRepository, readGitStamp } from '../git.ts';
import { parseProgress } from '../progress/progress-format.ts';
import { listSharedFiles } from '../progress/shared-progress.ts';
import { statePath } from '../state-path.ts';
import {
  hasSameProgress,
  listLabels,
  type MirrorLabel,
  ownsMirror,
  readLabel,
  retireMirror,
  toRealPath,
  writeLabel,
} from './mirror-store.ts';
import { pullState } from './pull-and-push.ts';

/** Returns whether the workspace and the mirror already have matching labels. */
export function isAttached(dir: string, mirror: string): boolean {
  const isInPlace = readLabel(statePath(dir))?.dir === toRealPath(dir);
  return isInPlace && readLabel(mirror) !== null && ownsMirror(dir, mirror);
}

/**
 * Labels a workspace that is new, cloned, moved, unpacked or from an older version, and adds the work
 * from any place where it was before. Someone else's mirror is retired. Returns whether that added
 * anything.
 */
export function attachMirror(dir: string, mirror: string): boolean {
  const ownId = readOwnId(dir);
  if (!isSameWork(dir, mirror)) retireMirror(mirror);
  const id = readLabel(mirror)?.id ?? ownId ?? randomUUID();
  let hasNewWork = false;
  for (const { mirror: other, ...label } of listLabels()) {
    const isHere = label.dir === toRealPath(dir);
    const isAbandoned = isHere || !ownsMirror(label.dir, other);
    if (other === mirror || ![id, ownId].includes(label.id) || !isAbandoned) continue;
    // An outdated copy of a deleted workspace isn't a move, so the original can still be restored.
    if (!isHere && hasSameProgress(other, dir))
      writeLabel(other, { ...label, movedTo: toRealPath(dir) });
    if (pullState(other, dir)) hasNewWork = true;
  }
  writeLabel(statePath(dir), { id, dir: toRealPath(dir) });
  return hasNewWork;
}

/** Creates the mirror, or updates its label. `withGit` also notes the workspace's repository. */
export function labelMirror(dir: string, mirror: string, { withGit }: { withGit: boolean }): void {
  const before = readLabel(mirror);
  const { repository, gitStamp } = (withGit && refreshRepository(dir, before)) || (before ?? {});
  const label = {
    ...readLabel(statePath(dir))!,
    ...(repository && { repository }),
    ...(gitStamp && { gitStamp }),
  };
  if (isDeepStrictEqual(label, before)) return;
  mkdirSync(mirror, { recursive: true, mode: 0o700 });
  writeLabel(mirror, label);
}

/** Asks git about the repository, or returns null if it can't have anything new to say. */
function refreshRepository(dir: string, label: MirrorLabel | null): Partial<MirrorLabel> | null {
  if (label?.repository?.origin) return null;
  const gitStamp = readGitStamp(dir);
  if (gitStamp && gitStamp === label?.gitStamp) return null;
  return { repository: identifyRepository(dir) ?? label?.repository, gitStamp };
}

/** A copy of a workspace that still exists goes its own way, so it doesn't keep the id. */
function readOwnId(dir: string): string | undefined {
  const label = readLabel(statePath(dir));
  if (!label || label.dir === toRealPath(dir)) return label?.id;
  return readLabel(statePath(label.dir))?.id === label.id ? undefined : label.id;
}

/**
 * Without a matching label, the evidence is a progress file in common, since each has a random name,
 * and then the repository. A mistaken "no" does little harm, because the work is then offered.
 */
function isSameWork(dir: string, mirror: string): boolean {
  const own = readLabel(statePath(dir));
  const other = readLabel(mirror);
  if ((own && own.id === other?.id) || hasSameProgress(mirror, dir)) return true;
  const shared = listSharedFiles(dir);
  if (readSharedFiles(mirror).some((name) => shared.includes(name))) return true;
  const theirs = other?.repository;
  const ours = theirs && identifyRepository(dir);
  if (!ours) return !own && shared.length === 0;
  // The forks of a class's template have the same first commit.
  const isOtherFork = ours.origin && theirs.origin && ours.origin !== theirs.origin;
  return ours.root === theirs.root && !isOtherFork;
}

function readSharedFiles(mirror: string): readonly string[] {
  const path = join(mirror, 'progress.json');
  const progress = parseProgress(tryRead(path) ?? '', path);
  return 'broken' in progress ? [] : (progress.sharedFiles ?? []);
}
