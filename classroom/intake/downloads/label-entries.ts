import type { SubmissionEntry } from '../entry.ts';
import { labelBlackboard } from './blackboard.ts';
import { labelBrightspace } from './brightspace.ts';
import { labelCanvas } from './canvas.ts';
import { labelExerciseFiles } from './exercise-files.ts';
import { labelGithub } from './github.ts';
import { labelGradescope } from './gradescope.ts';
import { labelIlias } from './ilias.ts';
import { keyOfOwner, type Label, type Labeller, type LabelPlace } from './label.ts';
import { labelMoodle } from './moodle.ts';
import { labelSakai } from './sakai.ts';

/** Those that give names which nobody else would. */
const platforms: readonly Labeller[] = [
  labelMoodle,
  labelBlackboard,
  labelBrightspace,
  labelSakai,
  labelCanvas,
];

/** The surest signs first. */
const labellers: readonly Labeller[] = [
  labelGradescope,
  ...platforms,
  labelGithub,
  labelIlias,
  labelExerciseFiles,
];

/** How many people some names tell of, if they are those that a school's platform gives to submissions. */
export function countOwners(names: readonly string[]): number {
  const entries = names
    // Receipts would be read.
    .filter((name) => !name.endsWith('.txt'))
    .map(
      (name): SubmissionEntry => ({ name, stem: name, path: name, kind: 'unknown', modifiedMs: 0 }),
    );
  const place = { dir: '', timeZone: null };
  const owners = platforms.map((label) => {
    const found = label(entries, place).flatMap((one) => one?.owners ?? []);
    return new Set(found.map(keyOfOwner)).size;
  });
  return Math.max(Number(names.includes('submission_metadata.yml')), ...owners);
}

/** Says of each entry whose it is and when it came, in the way of the system that it was downloaded from; else by its plain name. */
export function labelEntries(entries: readonly SubmissionEntry[], place: LabelPlace): Label[] {
  const ways = labellers.map((label) => label(entries, place));
  return entries.map((entry, index) => {
    const found = ways.map((labels) => labels[index]).find((label) => label != null);
    return found ?? labelPlain(entry);
  });
}

/** The learner's id, login or name, with any ending. */
function labelPlain(entry: SubmissionEntry): Label {
  const { stem, name } = entry;
  return { entry, owners: [{ ids: [stem], name: stem }], file: '', mark: name };
}
