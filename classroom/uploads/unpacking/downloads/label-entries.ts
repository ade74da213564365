import type { SubmissionEntry } from '../entry.ts';
import { labelBlackboard } from './blackboard.ts';
import { labelBrightspace } from './brightspace.ts';
import { labelCanvas } from './canvas.ts';
import { labelExerciseFiles } from './exercise-files.ts';
import { labelGithub } from './github.ts';
import { labelGradescope } from './gradescope.ts';
import { labelIlias } from './ilias.ts';
import { type EntryLabel, getOwnerKey, type LabelContext, type Labeler } from './label.ts';
import { labelMoodle } from './moodle.ts';
import { labelSakai } from './sakai.ts';

/** The platforms whose file names are distinctive. */
const platforms: readonly Labeler[] = [
  labelMoodle,
  labelBlackboard,
  labelBrightspace,
  labelSakai,
  labelCanvas,
];

/** Ordered from the most to the least reliable. */
const labelers: readonly Labeler[] = [
  labelGradescope,
  ...platforms,
  labelGithub,
  labelIlias,
  labelExerciseFiles,
];

/**
 * Counts the distinct owners in a list of names, if they follow a learning platform's naming
 * scheme.
 */
export function countOwners(names: readonly string[]): number {
  const entries = names
    // Skip receipts, which the labelers would try to read from disk.
    .filter((name) => !name.endsWith('.txt'))
    .map(
      (name): SubmissionEntry => ({ name, stem: name, path: name, kind: 'unknown', modifiedMs: 0 }),
    );
  const context = { dir: '', timeZone: null };
  const owners = platforms.map((label) => {
    const found = label(entries, context).flatMap((one) => one.owners);
    return new Set(found.map(getOwnerKey)).size;
  });
  return Math.max(Number(names.includes('submission_metadata.yml')), ...owners);
}

/**
 * Labels each entry with its owner and submission time, using the naming scheme of the platform it
 * came from. Falls back to the entry's plain name.
 */
export function labelEntries(
  entries: readonly SubmissionEntry[],
  context: LabelContext,
): EntryLabel[] {
  const labels = labelers.flatMap((label) => label(entries, context));
  const byEntry = Map.groupBy(labels, ({ entry }) => entry);
  return entries.map((entry) => byEntry.get(entry)?.[0] ?? labelPlain(entry));
}

/** Treats the name, without its extension, as the student's id, login or name. */
function labelPlain(entry: SubmissionEntry): EntryLabel {
  const { stem, name } = entry;
  return { entry, owners: [{ ids: [stem], name: stem }], file: '', attemptKey: name };
}
