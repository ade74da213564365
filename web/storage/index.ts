import { Database, storageName } from './database.ts';
import { Saver, type WriteFiles } from './saver.ts';
import {
  readWorkspace,
  type WorkspaceSnapshot,
  watchDisk,
  writeWorkspace,
} from './workspace-files.ts';

export { downloadWorkspace } from './download.ts';
export { workspacePath } from './workspace-files.ts';

/** Shows a storage problem to the learner, or clears it if null. */
export type ReportStorageProblem = (problem: string | null) => void;

const messages = {
  waiting: 'The course is open in another tab. Continue there, or close that tab to continue here.',
  full: 'Your work is not being saved. Browser storage is probably full. Free up some space, or download your workspace before you leave.',
  forbidden:
    'Your work is not being saved because this browser blocks storage for this page. Download your workspace before you leave.',
  insecure:
    'Your work is not being saved because this page is not served over HTTPS. Download your workspace before you leave.',
};

/**
 * Resolves once this tab holds the workspace and has loaded it into the in-memory file system. From
 * then on, every write is persisted. Never rejects: without storage, the course runs in memory and
 * warns through `report`.
 */
export async function openStorage(report: ReportStorageProblem): Promise<void> {
  // Browsers use different errors for full storage, so infer the cause from when the error occurs.
  let problem = messages.full;
  const { files, write } = await openDatabase(report).catch((error: unknown) => {
    problem = isSecureContext ? messages.forbidden : messages.insecure;
    report(problem);
    return { files: new Map(), write: () => Promise.reject(error) };
  });
  writeWorkspace(files);
  const saver = new Saver(write, files);
  const save = () =>
    saver.save(readWorkspace()).then(
      (hasWritten) => hasWritten && report(null),
      () => report(problem),
    );
  watchDisk(save);
  // Retry on focus, in case the learner has freed up space.
  addEventListener('focus', save);
  addEventListener('beforeunload', (event) => {
    if (!saver.isSaved) event.preventDefault();
  });
}

async function openDatabase(
  report: ReportStorageProblem,
): Promise<{ files: WorkspaceSnapshot; write: WriteFiles }> {
  const name = storageName();
  // A waiting tab forwards its URL hash to the tab that holds the workspace, so links still work.
  const tabs = new BroadcastChannel(name);
  if (!(await acquireLock(name, { ifAvailable: true }))) {
    const forwardHash = () => tabs.postMessage(location.hash);
    forwardHash();
    addEventListener('hashchange', forwardHash);
    report(messages.waiting);
    await acquireLock(name, {});
    removeEventListener('hashchange', forwardHash);
    report(null);
  }
  tabs.onmessage = ({ data }: MessageEvent<string>) => data && location.assign(data);
  const database = await Database.open(name);
  return { files: await database.read(), write: (paths, files) => database.write(paths, files) };
}

/** Acquires a Web Lock and holds it until the page closes. */
function acquireLock(name: string, options: LockOptions): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const hold = (lock: Lock | null) => {
      resolve(lock !== null);
      return lock && new Promise(() => {});
    };
    navigator.locks.request(name, options, hold).catch(reject);
  });
}
