import type { SubmissionEntry } from '../entry.ts';
import { bareName } from '../find-work/bare-name.ts';
import type { Label, LabelPlace } from './label.ts';

/** Single files that are named for learner and exercise: `ann_mvcc-store.ts`, `mvcc-store - Ann Example.ts`. */
export function labelExerciseFiles(
  entries: readonly SubmissionEntry[],
  { exercises = new Set() }: LabelPlace,
): (Label | null)[] {
  return entries.map((entry) => {
    if (entry.kind !== 'typescript' || exercises.has(bareName(entry.stem))) return null;
    const { stem } = entry;
    for (const { index, 0: sign } of stem.matchAll(/[\s_-]+/g)) {
      const [before, after] = [stem.slice(0, index), stem.slice(index + sign.length)];
      if (exercises.has(bareName(after))) return labelFile(entry, before, after);
      if (exercises.has(bareName(before))) return labelFile(entry, after, before);
    }
    return null;
  });
}

function labelFile(entry: SubmissionEntry, owner: string, exercise: string): Label {
  const owners = [{ ids: [owner], name: owner }];
  return { entry, owners, file: `${exercise}.ts`, mark: '' };
}
