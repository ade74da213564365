import { readSources } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { unlessMissing } from '../disk/disk-errors.ts';
import { replaceFile } from '../disk/replace-file.ts';
import { withStateLock } from '../disk/state-lock.ts';
import { syncMirror } from '../mirror/sync-mirror.ts';
import { isStarted, readSavedStub } from '../saved-stub.ts';
import { learnerFile, type Workspace } from '../workspace.ts';
import { type Files, hashContent, readContent } from './file-content.ts';
import {
  appendReplacement,
  getNextTime,
  hashFiles,
  type JournalEntry,
  openJournal,
} from './log.ts';
import type { ObjectStore } from './object-store.ts';
import { type ExerciseRef, saveVersion } from './versions.ts';

/** A plan to write some of a learner's files. `findRisks` decides whether to ask about it first. */
export interface Replacement {
  readonly exercise: ExerciseRef;
  readonly files: Files;
  readonly reason: JournalEntry['reason'];
  /** The files whose present contents the learner expects to lose. */
  readonly expected: readonly string[];
  /** For an undo or a redo, the journal entries that it reverses. */
  readonly reverts?: readonly string[];
}

/** A file that was written. */
export interface ReplacedFile {
  readonly file: string;
  /** The absolute path of a copy of its previous contents, or null if it didn't exist. */
  readonly backupPath: string | null;
}

/** Plans going back to a saved version or, by default, to the stub. Throws UsageError. */
export function planReset(
  workspace: Workspace,
  exercise: ExerciseRef,
  files: Files = new Map([[exercise.file, readSavedStub(workspace, exercise)]]),
): Replacement {
  return { exercise, files, reason: 'reset', expected: [exercise.file] };
}

/**
 * Saves what the files hold now, and then writes them. This is the only way that the course changes
 * a learner's code. Returns the files that changed. Throws UsageError, before it changes any, if
 * they can't be saved.
 */
export function replaceFiles(workspace: Workspace, replacement: Replacement): ReplacedFile[] {
  const { exercise, reason, reverts = [] } = replacement;
  const journal = openJournal(workspace.dir);
  return withStateLock(workspace.dir, () => {
    const current = readLearnerFiles(workspace, [...replacement.files.keys()]);
    const after = omitUnchanged(replacement.files, current);
    if (after.size === 0) return [];
    const before = new Map([...current].filter(([file]) => after.has(file)));
    const record = (): void => {
      const entry = {
        exercise: exercise.id,
        reason,
        after: hashFiles(after),
        reverts: [...reverts],
      };
      appendReplacement(journal, before, { at: getNextTime(journal.read()), ...entry });
    };
    backUp(journal.store, before);
    if (before.size > 0) saveCurrent(workspace, exercise, 'replaced');
    // After a crash between the journal and the files, `undo` must still find what it's meant to
    // restore. So it's recorded last, and everything else first.
    if (reason !== 'undo' && (before.size > 0 || reason === 'redo')) record();
    for (const [file, content] of after) replaceFile(learnerFile(workspace, { file }), content);
    if (reason === 'undo') record();
    saveCurrent(workspace, exercise, 'restored');
    syncMirror(workspace.dir, { logs: [journal.name] });
    return [...after.keys()].map((file) => {
      const content = before.get(file);
      return { file, backupPath: content ? journal.store.pathOf(hashContent(content)) : null };
    });
  });
}

/** A large file is hashed and copied in two passes, between which a program may write to it. */
function backUp(store: ObjectStore, files: Files): void {
  for (const [file, content] of files) {
    const name = store.add(content, { fsync: true });
    if (store.read(name)) continue;
    store.remove([name]);
    throw new UsageError(
      t("{file} changed while it was being backed up, so it wasn't replaced.", { file }),
      t("Stop the program that's writing to it, then try again."),
    );
  }
}

/** Returns those of `files` that differ from the workspace's. */
export function selectChanges(workspace: Workspace, files: Files): Files {
  return omitUnchanged(files, readLearnerFiles(workspace, [...files.keys()]));
}

function omitUnchanged(files: Files, current: Files): Files {
  const hashes = hashFiles(current);
  return new Map([...files].filter(([file, content]) => hashes[file] !== hashContent(content)));
}

/** Reads those of the workspace's files that exist. */
export function readLearnerFiles(workspace: Workspace, files: readonly string[]): Files {
  return new Map(
    files.flatMap((file) => {
      const content = unlessMissing(() => readContent(learnerFile(workspace, { file })), null);
      return content ? [[file, content] as const] : [];
    }),
  );
}

function saveCurrent(
  workspace: Workspace,
  exercise: ExerciseRef,
  event: 'replaced' | 'restored',
): void {
  if (isStarted(workspace, exercise))
    saveVersion(workspace, exercise, readSources(workspace.dir, exercise.file), { event });
}
