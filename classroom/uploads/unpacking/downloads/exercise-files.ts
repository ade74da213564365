import type { SubmissionEntry } from '../entry.ts';
import { normalizeFileName } from '../exercise-files/normalize-file-name.ts';
import type { EntryLabel, LabelContext } from './label.ts';

/**
 * Labels single files that are named after a student and an exercise: `ann_mvcc-store.ts`,
 * `mvcc-store - Ann Example.ts`.
 */
export function labelExerciseFiles(
  entries: readonly SubmissionEntry[],
  { exercises = new Set() }: LabelContext,
): EntryLabel[] {
  return entries.flatMap((entry) => {
    if (entry.kind !== 'typescript' || exercises.has(normalizeFileName(entry.stem))) return [];
    const { stem } = entry;
    for (const { index, 0: separator } of stem.matchAll(/[\s_-]+/g)) {
      const before = stem.slice(0, index);
      const after = stem.slice(index + separator.length);
      if (exercises.has(normalizeFileName(after))) return labelFile(entry, before, after);
      if (exercises.has(normalizeFileName(before))) return labelFile(entry, after, before);
    }
    return [];
  });
}

function labelFile(entry: SubmissionEntry, owner: string, exercise: string): EntryLabel {
  const owners = [{ ids: [owner], name: owner }];
  return { entry, owners, file: `${exercise}.ts`, attemptKey: '' };
}
