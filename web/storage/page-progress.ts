/// <reference lib="dom" />
import { noProgress, type Progress, parseProgress } from '../../learner/index.ts';
import { Database, storageName } from './database.ts';
import { applyNotes, listNotes, watchNotes } from './page-notes.ts';

const path = '.course/progress.json';

/** What the workbench has stored. It needs no lock. Only the workbench repairs a storage, and tells of its trouble. */
export async function readStoredProgress(): Promise<Progress> {
  try {
    const progress = parseProgress((await Database.peek(storageName(), path)) ?? '', path);
    return 'broken' in progress ? noProgress : progress;
  } catch {
    return noProgress;
  }
}

/** Shows the progress now, and again when another tab can have changed it. */
export function watchProgress(show: (progress: Progress) => void): void {
  const refresh = async () => {
    // A note goes only after it was stored. So it is in the first list, or in the database.
    const before = listNotes();
    show(applyNotes(await readStoredProgress(), [...before, ...listNotes()]));
  };
  watchNotes(refresh);
  addEventListener('focus', refresh);
  document.addEventListener('visibilitychange', () => document.hidden || refresh());
  void refresh();
}
