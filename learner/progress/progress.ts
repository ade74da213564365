import { copyFileSync, renameSync } from 'node:fs';
import { t } from '../../text/messages.ts';
import { unlessMissing, unlessReadOnly, withDiskErrors } from '../disk/disk-errors.ts';
import { replaceManagedFile } from '../disk/replace-file.ts';
import { setAside } from '../disk/set-aside.ts';
import { withStateLock } from '../disk/state-lock.ts';
import { readIfExists } from '../disk/try-read.ts';
import { syncMirror } from '../mirror/sync-mirror.ts';
import { statePath, type Workspace } from '../workspace.ts';
import { dateAnswers } from './merge-answers.ts';
import { dateChoices } from './merge-progress.ts';
import { parseProgress, serializeProgress } from './progress-format.ts';
import { noProgress, type Progress } from './progress-state.ts';
import { hasChanges, isInSync, syncProgress } from './shared-progress.ts';

type Change = (progress: Progress) => Progress;

/**
 * A learner's progress on disk. Several processes can use it concurrently without losing updates.
 */
export interface ProgressFile {
  /**
   * Reads the state from disk, including what git has brought from other computers. An exercise's
   * status is as of the last `refreshStatus`.
   */
  read(): Progress;
  /**
   * Applies `change` to the current state and writes it to disk before returning the result. Throws
   * UsageError, changing nothing, if the workspace is gone, the disk is full or the file has a
   * newer format.
   */
  update(change: Change): Progress;
  /**
   * Returns and clears the pending notice for the learner, such as that a corrupt file was set
   * aside. Returns null if there is none.
   */
  takeNotice(): string | null;
}

/**
 * Opens a workspace's progress. Each update takes a lock,
 * copies the file to a backup and replaces it atomically. A corrupt file is moved aside and
 * restored from that backup. `upgrade` is applied to whatever is read, and saved with the next update.
 */
export function openProgress(
  workspace: Workspace,
  upgrade: Change = (progress) => progress,
): ProgressFile {
  const paths = {
    dir: workspace.dir,
    path: statePath(workspace.dir, 'progress.json'),
    backup: statePath(workspace.dir, 'progress.json.bak'),
  };
  let notice: string | null = null;
  const notify = (text: string) => {
    notice = notice ? `${notice}\n${text}` : text;
  };
  return {
    read: () => upgrade(withDiskErrors(paths.dir, () => readProgress(paths, notify))),
    update: (change) =>
      withStateLock(paths.dir, () =>
        update(paths, (progress) => change(upgrade(progress)), notify),
      ),
    takeNotice: () => {
      const taken = notice;
      notice = null;
      return taken;
    },
  };
}

/**
 * Returns the progress if its file is valid. Never repairs it, because no one would see the notice.
 * Throws UsageError in the same cases as `read`.
 */
export function peekProgress({ dir }: Workspace): Progress | undefined {
  const state = withDiskErrors(dir, () => readState(statePath(dir, 'progress.json')));
  return state === 'missing' || 'broken' in state ? undefined : state;
}

interface ProgressPaths {
  readonly dir: string;
  readonly path: string;
  readonly backup: string;
}

type Notify = (text: string) => void;

/** Writes are atomic renames, so a reader only needs the lock to repair or synchronize. */
function readProgress(paths: ProgressPaths, notify: Notify): Progress {
  const saved = readState(paths.path);
  const state = saved === 'missing' && readState(paths.backup) === 'missing' ? noProgress : saved;
  const synchronize = (): Progress =>
    withStateLock(paths.dir, () => update(paths, (progress) => progress, notify));
  if (state === 'missing' || 'broken' in state) return synchronize();
  return isInSync(paths.dir, state) ? state : unlessReadOnly(synchronize, state);
}

function update(paths: ProgressPaths, change: Change, notify: Notify): Progress {
  const saved = readOrRepair(paths, notify);
  const before = isInSync(paths.dir, saved) ? saved : syncProgress(paths.dir, saved);
  const now = Date.now();
  const changed = dateAnswers(before, dateChoices(before, change(before), now), now);
  if (changed === saved) return saved;
  const after = hasChanges(before, changed) ? syncProgress(paths.dir, changed) : changed;
  writeBackup(paths);
  replaceManagedFile(paths.path, serializeProgress(after));
  syncMirror(paths.dir, { logs: [] });
  return after;
}

/** The caller must hold the lock. */
function readOrRepair(paths: ProgressPaths, notify: Notify): Progress {
  const state = readState(paths.path);
  if (state === 'missing') return restoreFromBackup(paths, notify);
  if (!('broken' in state)) return state;
  const movedTo = setAside(paths.path);
  notify(
    t("Couldn't read your progress file ({reason}). It was moved to {path}.", {
      reason: state.broken,
      path: movedTo,
    }),
  );
  return restoreFromBackup(paths, notify);
}

/** Restores the progress file from its backup, or starts over if there is no valid one. */
function restoreFromBackup({ path, backup }: ProgressPaths, notify: Notify): Progress {
  const state = readState(backup);
  if (state === 'missing') return noProgress;
  if ('broken' in state) {
    notify(
      t(
        "Couldn't read its backup either. It was moved to {path}. Some of your progress may be missing, but your files are untouched.",
        { path: setAside(backup) },
      ),
    );
    return noProgress;
  }
  notify(t('Restored your progress from a backup. Your most recent step may be missing.'));
  replaceManagedFile(path, serializeProgress(state));
  return state;
}

function readState(path: string): Progress | { readonly broken: string } | 'missing' {
  const text = readIfExists(path);
  return text === null ? 'missing' : parseProgress(text, path);
}

/**
 * Atomically replaces the backup with the current file, if there is one. The caller has just
 * validated it.
 */
function writeBackup({ path, backup }: ProgressPaths): void {
  const tempPath = `${backup}.new`;
  unlessMissing(() => {
    copyFileSync(path, tempPath);
    renameSync(tempPath, backup);
  }, undefined);
}
