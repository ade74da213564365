import { msg, t } from '../../text/messages.ts';
import { discardCrashMarker, readWorkspaceWithDraft } from './crash-marker.ts';
import { Database, type ReplacedWorkspace, type Replacement, storageName } from './database.ts';
import { LoadError } from './load/load-error.ts';
import { Saver } from './saver.ts';
import { readWorkspace, watchDisk, writeWorkspace } from './workspace-files.ts';
import { lockWorkspace, offerHandover, type ShowNotice } from './workspace-lock.ts';

export { workspacePath } from './workspace-files.ts';

/** Rejects if storage is unavailable. */
let database: Promise<Database>;
let problem: string | null = null;
/** While true, the files in memory are obsolete and must not be saved. */
let isReplacing = false;
let save = async (): Promise<void> => {};

/**
 * Resolves once this tab holds the workspace and has loaded it into the in-memory file system. From
 * then on, every write is persisted. Never rejects: without storage, the course runs in memory and
 * warns through `report`.
 */
export async function openStorage(report: ShowNotice): Promise<void> {
  const setProblem = (messageId: string | null) => {
    problem = messageId && t(messageId);
    report(problem);
  };
  // Browsers use different errors for full storage, so infer the cause from when the error occurs.
  let cause: string = msg(
    'Your work is not being saved. Browser storage is probably full. Free up some space, or download your workspace before you leave.',
  );
  database = openDatabase(report);
  await database.catch(() => {
    cause = isSecureContext
      ? msg(
          'Your work is not being saved because this browser blocks storage for this page. Download your workspace before you leave.',
        )
      : msg(
          'Your work is not being saved because this page is not served over HTTPS. Download your workspace before you leave.',
        );
    setProblem(cause);
  });
  const saver = new Saver(
    async (paths, files) => (await database).write(paths, files),
    readWorkspace(),
  );
  save = async () => {
    try {
      if (!isReplacing && (await saver.save(readWorkspace()))) setProblem(null);
    } catch {
      setProblem(cause);
    }
  };
  watchDisk(save);
  // Retry on focus, in case the learner has freed up space.
  addEventListener('focus', save);
  addEventListener('beforeunload', (event) => {
    if (!saver.isSaved && !isReplacing) event.preventDefault();
  });
  offerHandover(saveNow);
}

/** Stores every change, including the editor's text. Resolves to false if storage fails. */
export async function saveNow(): Promise<boolean> {
  await save();
  // The editor writes its text on this event, which is canceled while anything is unsaved.
  while (!dispatchEvent(new Event('beforeunload', { cancelable: true }))) {
    await save();
    if (problem) return false;
  }
  return true;
}

/** Explains why the learner's work isn't being saved. Returns null if it is. */
export function getStorageProblem(): string | null {
  return problem;
}

/** Lists the workspaces that the learner can go back to, newest first. */
export function listReplacedWorkspaces(): Promise<ReplacedWorkspace[]> {
  return database.then((opened) => opened.listReplaced()).catch(() => []);
}

/**
 * Sets the current workspace aside, stores the next one and reloads the page. Reading events that
 * are still queued will be applied to the new workspace. Throws LoadError, changing nothing, if
 * storage is full or blocked.
 */
export async function replaceWorkspace(next: Replacement): Promise<void> {
  if (isReplacing) return;
  isReplacing = true;
  try {
    await (await database).replace(
      { files: readWorkspaceWithDraft(), replacedAt: Date.now() },
      next,
    );
  } catch (cause) {
    isReplacing = false;
    throw new LoadError('notStored', { cause });
  }
  discardCrashMarker();
  // Without a hash, the workbench opens where the new workspace left off.
  history.replaceState('replaced', '', location.pathname + location.search);
  location.reload();
}

/** Returns whether `replaceWorkspace` caused this page load. Call it before changing the URL. */
export function wasWorkspaceReplaced(): boolean {
  return history.state === 'replaced';
}

/** Waits until no other tab holds the workspace, then copies it into memory. */
async function openDatabase(report: ShowNotice): Promise<Database> {
  await lockWorkspace(report);
  const opened = await Database.open(storageName());
  writeWorkspace(await opened.read());
  return opened;
}
