import { dirname } from 'node:path';
import { getMessages, plural, t } from '../../text/messages.ts';
import { tryList } from '../disk/try-read.ts';
import { isWorkspace } from '../state-path.ts';
import { listLogs } from '../versions/object-store.ts';
import {
  countExercises,
  getSavedAt,
  hasSameProgress,
  listLabels,
  listMirrors,
  ownsMirror,
  readLabel,
  toRealPath,
} from './mirror-store.ts';

/** A workspace that no longer exists, but whose mirror does. */
export interface LostWorkspace {
  readonly dir: string;
  readonly mirror: string;
  /** In epoch ms. */
  readonly savedAt: number;
  /** The number of exercises with saved versions. Older course versions saved none. */
  readonly exercises: number;
}

/**
 * Finds the workspace that used to be at `dir`, even if a new one has taken its place. A move is only
 * recorded once the course runs in the new place, so a sibling with the same progress counts as one.
 * That may just be a backup, so a learner who asks to restore passes `ignoreSiblings`.
 */
export function findLostWorkspace(
  dir: string,
  { ignoreSiblings = false } = {},
): LostWorkspace | null {
  const mirror = listMirrors(dir).find(
    (each) =>
      getSavedAt(each) > 0 &&
      !ownsMirror(dir, each) &&
      !wasMoved(each, dir) &&
      (ignoreSiblings || !listNearbyWorkspaces(dir).some((other) => hasSameProgress(each, other))),
  );
  if (!mirror) return null;
  return { dir, mirror, savedAt: getSavedAt(mirror), exercises: countExercises(mirror) };
}

/** Lists the lost workspaces that haven't been replaced, newest first, optionally in `parent` only. */
export function listLostWorkspaces(parent?: string): LostWorkspace[] {
  const realParent = parent && toRealPath(parent);
  return [...new Set(listLabels().map(({ dir }) => dir))]
    .filter((dir) => (!parent || [dir, dirname(dir)].includes(realParent!)) && !isWorkspace(dir))
    .flatMap((dir) => findLostWorkspace(dir) ?? [])
    .sort((a, b) => b.savedAt - a.savedAt);
}

/** Lists the workspaces that may once have been `dir`: where it moved to, and its siblings. */
export function listNearbyWorkspaces(dir: string): string[] {
  const targets = listMirrors(dir).flatMap((mirror) => readLabel(mirror)?.movedTo ?? []);
  const workspaces = [...targets, ...tryList(dirname(dir))].filter(isWorkspace).map(toRealPath);
  return [...new Set(workspaces)].filter((other) => other !== toRealPath(dir));
}

/** Lists the workspaces on this computer that still exist, the most recently used first. */
export function listKnownWorkspaces(): string[] {
  return listLabels()
    .filter(({ dir, mirror }) => isWorkspace(dir) && ownsMirror(dir, mirror))
    .sort((a, b) => getSavedAt(b.mirror) - getSavedAt(a.mirror))
    .map(({ dir }) => dir);
}

/** Says what can be restored. */
export function describeLostWorkspace({ savedAt, exercises }: LostWorkspace): string {
  const locale = getMessages()?.language ?? 'en-GB';
  const date = new Date(savedAt).toLocaleString(locale, {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  if (exercises === 0)
    return t('A copy from {date} has your progress and any backups, but no graded code.', { date });
  return plural(
    'A copy from {date} has your progress and your code for {count} exercise.',
    'A copy from {date} has your progress and your code for {count} exercises.',
    exercises,
    { date },
  );
}

function wasMoved(mirror: string, dir: string): boolean {
  const movedTo = readLabel(mirror)?.movedTo;
  // An earlier release that restores a workspace in place leaves `versions/` behind.
  return movedTo !== undefined && (movedTo !== toRealPath(dir) || listLogs(mirror).length === 0);
}
