import type { LearnerContext, ProgressPort } from '../../bin/index.ts';
import { applyNotes, type KeptNote, listNotes, watchNotes } from './page-notes.ts';
import { readStoredProgress } from './page-progress.ts';

/** The workbench's progress, with all that was read and answered on pages. Notes wait until there is a workspace. */
export function takeNotes(port: ProgressPort, desk: Pick<LearnerContext, 'session'>): ProgressPort {
  const taken = new Set<string>();
  return {
    ...port,
    read() {
      const notes = listNotes().filter(({ key }) => !taken.has(key));
      if (desk.session && notes.length > 0) {
        desk.session.progress.update((progress) => applyNotes(progress, notes));
        for (const { key } of notes) taken.add(key);
        void removeIfStored(notes);
      }
      return port.read();
    },
    watch(changed) {
      const watching = new AbortController();
      watchNotes(changed, watching.signal);
      return () => watching.abort();
    },
  };
}

/** If the database is full, the notes are the only copy. The read waits for the write that began before it. */
async function removeIfStored(notes: readonly KeptNote[]): Promise<void> {
  const stored = await readStoredProgress();
  if (JSON.stringify(applyNotes(stored, notes)) !== JSON.stringify(stored)) return;
  for (const { key } of notes) localStorage.removeItem(key);
}
