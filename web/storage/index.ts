import { Database, storageName } from './database.ts';
import { Saver, type Write } from './saver.ts';
import { type Files, readWorkspace, watchDisk, writeWorkspace } from './workspace-files.ts';

export { downloadWorkspace } from './download.ts';
export { workspacePath } from './workspace-files.ts';

/** Shows the learner what is wrong with the storage; null takes the text away. */
export type Tell = (trouble: string | null) => void;

const texts = {
  waiting: 'The course is open in another tab. Continue there, or close that tab to continue here.',
  full: 'Your work is not being saved. Browser storage is probably full. Free up some space, or download your workspace before you leave.',
  forbidden:
    'Your work is not being saved because this browser blocks storage for this page. Download your workspace before you leave.',
  insecure:
    'Your work is not being saved because this page is not served over HTTPS. Download your workspace before you leave.',
};

/**
 * Resolves when the workspace is on the disk in memory and no other tab has it. From then on, whatever is written to the
 * workspace is stored. Never rejects: without a storage, the course works in memory, and `tell` says so.
 */
export async function openStorage(tell: Tell): Promise<void> {
  // Browsers give a full storage different errors, so only the moment of the error tells the cause.
  let trouble = texts.full;
  const { files, write } = await openDatabase(tell).catch((error: unknown) => {
    trouble = isSecureContext ? texts.forbidden : texts.insecure;
    tell(trouble);
    return { files: new Map(), write: () => Promise.reject(error) };
  });
  writeWorkspace(files);
  const saver = new Saver(write, files);
  const save = () =>
    saver.save(readWorkspace()).then(
      (hasWritten) => hasWritten && tell(null),
      () => tell(trouble),
    );
  watchDisk(save);
  // The learner may come back from making room.
  addEventListener('focus', save);
  addEventListener('beforeunload', (event) => {
    if (!saver.isSaved) event.preventDefault();
  });
}

async function openDatabase(tell: Tell): Promise<{ files: Files; write: Write }> {
  const name = storageName();
  // A tab that waits hands its address to the one that has the workspace, so no link leads nowhere.
  const tabs = new BroadcastChannel(name);
  if (!(await takeLock(name, { ifAvailable: true }))) {
    const handOver = () => tabs.postMessage(location.hash);
    handOver();
    addEventListener('hashchange', handOver);
    tell(texts.waiting);
    await takeLock(name, {});
    removeEventListener('hashchange', handOver);
    tell(null);
  }
  tabs.onmessage = ({ data }: MessageEvent<string>) => data && location.assign(data);
  const database = await Database.open(name);
  return { files: await database.read(), write: (paths, files) => database.write(paths, files) };
}

/** Holds the lock until the page is left. */
function takeLock(name: string, options: LockOptions): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const hold = (lock: Lock | null) => {
      resolve(lock !== null);
      return lock && new Promise(() => {});
    };
    navigator.locks.request(name, options, hold).catch(reject);
  });
}
