// An undo is a replacement like any other, whose journal entry names the entry that it reverses. A
// redo reverses an undo, and can be undone in turn.
import { withDiskErrors } from '../disk/disk-errors.ts';
import type { Workspace } from '../workspace.ts';
import { hashFiles, type JournalEntry, type Named, openJournal } from './log.ts';
import { type Replacement, readLearnerFiles, selectChanges } from './replace-files.ts';

type Entry = Named<JournalEntry>;

/**
 * Plans an undo of the latest replacement that hasn't been undone, optionally for one exercise only.
 * Returns null if there is none.
 */
export function planUndo(workspace: Workspace, exercise?: string): Replacement | null {
  return planReversal(workspace, 'undo', (entries) =>
    entries.filter(
      (each) => each.reason !== 'undo' && each.exercise === (exercise ?? each.exercise),
    ),
  );
}

/** Plans a redo of the latest undo. Returns null if there is none, or a new replacement followed it. */
export function planRedo(workspace: Workspace): Replacement | null {
  return planReversal(workspace, 'redo', (entries) =>
    entries
      .slice(entries.findLastIndex(({ reverts }) => reverts.length === 0) + 1)
      .filter(({ reason }) => reason === 'undo'),
  );
}

/**
 * Passes over entries whose reversal would change nothing, for example because git has already put
 * the file back. They count as reversed from then on.
 */
function planReversal(
  workspace: Workspace,
  reason: 'undo' | 'redo',
  select: (entries: readonly Entry[]) => Entry[],
): Replacement | null {
  return withDiskErrors(workspace.dir, () => {
    const journal = openJournal(workspace.dir);
    const entries = journal.read();
    const reversed = new Set(entries.flatMap((each) => each.reverts));
    const reverts: string[] = [];
    for (const entry of select(entries)
      .filter(({ name }) => !reversed.has(name))
      .reverse()) {
      reverts.push(entry.name);
      const files = journal.readFiles(entry.before);
      if (!files || selectChanges(workspace, files).size === 0) continue;
      const exercise = { id: entry.exercise, file: `${entry.exercise}.ts` };
      return { exercise, files, reason, reverts, expected: listUnchanged(workspace, entry) };
    }
    return null;
  });
}

/** Lists the files that still hold what the entry wrote. */
function listUnchanged(workspace: Workspace, { after }: Entry): string[] {
  const current = hashFiles(readLearnerFiles(workspace, Object.keys(after)));
  return Object.keys(after).filter((file) => current[file] === after[file]);
}
