import { isSameAssignment } from '../assignment/is-different-assignment.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { getOriginalWorth } from '../gradebook/overrides.ts';
import type { OpenedClass } from '../opened-class.ts';
import type { Adjustment } from '../store/adjustments.ts';
import type { ChoiceRow } from '../store/hash-row.ts';
import { hashRow, isChoice } from '../store/hash-row.ts';
import { createTranslator } from '../teams/follow-work.ts';
import { hasHolders } from './address-rows.ts';
import { alignChanges } from './align-changes.ts';
import {
  type ClassSnapshot,
  formatStudent,
  matchStudents,
  readSnapshot,
} from './class-snapshot.ts';

/** A class and a colleague's copy of it. */
export interface ClassPair {
  readonly mine: ClassSnapshot;
  readonly theirs: ClassSnapshot;
  /** My id for each of their students who is in my class. */
  readonly ids: ReadonlyMap<string, string>;
}

/** Throws ClassInputError unless both folders go back to the same run of `class grade`. */
export async function pairClasses(course: OpenedClass, copy: OpenedClass): Promise<ClassPair> {
  const rules = copy.rules();
  if (!isSameAssignment(course.rules(), rules))
    throw new ClassInputError(
      `The copy holds "${rules.title}", but ${course.out} holds another assignment, "${course.rules().title}". Nothing was merged.`,
      "Pass the same week's folder as --out. If you replaced this week's assignment, grade the copy with the new one too.",
    );
  const mine = await readSnapshot(course);
  const theirs = await readSnapshot(copy);
  const ids = matchStudents(mine, theirs);
  const isCopy =
    (await course.store.data.raw.getCreatedMs()) === (await copy.store.data.raw.getCreatedMs());
  if (ids.size > 0 && isCopy) return { mine, theirs, ids };
  throw new ClassInputError(
    `That isn't a copy of ${course.out}: it holds another class or week, or was graded separately. Nothing was merged.`,
    'Pass the folder that the copy was made from as --out.',
  );
}

/** Gives their rows my student ids and attempt numbers, and explains the new ones that have none. */
export function translateRows(pair: ClassPair): {
  readonly rows: Adjustment[];
  readonly skipped: string[];
} {
  const { mine, theirs, ids } = pair;
  const known = new Set(mine.log.map(hashRow));
  const lastChoices = new Map(theirs.log.filter(isChoice).map((row) => [row.learner, row]));
  const getId = (id: string): string => ids.get(id) ?? `${id} (only in the copy)`;
  const skipped = new Set<string>();
  const translate = createTranslator(theirs.teams, mine.teams, getId);
  const rows = theirs.log.map(translate).flatMap((row): Adjustment[] => {
    const skip = (reason: string) => {
      if (!known.has(hashRow(row))) skipped.add(`${formatStudent(theirs, row.learner)}: ${reason}`);
      return [];
    };
    const learner = getId(row.learner);
    if (!ids.has(row.learner) && !hasHolders(row, mine.teams))
      return skip("this student isn't in both classes");
    if (row.table === 'overrides')
      return [{ ...row, learner, worth: getOriginalWorth(row, theirs.course.rules()) }];
    if (!isChoice(row)) return [{ ...row, learner }];
    // Without the last choice, an earlier one would count.
    if (translateAttempt(pair, lastChoices.get(row.learner)!) === undefined)
      return skip("the chosen attempt is an upload that you don't have");
    return [{ ...row, learner, value: translateAttempt(pair, row) ?? row.value }];
  });
  return { rows: alignChanges(rows, mine.log), skipped: [...skipped] };
}

function translateAttempt(
  { mine, theirs, ids }: ClassPair,
  row: ChoiceRow,
): number | null | undefined {
  if (row.value === null) return null;
  const theirId = row.learner;
  const myId = ids.get(row.learner)!;
  const my = mine.uploads.get(myId) ?? [];
  const their = theirs.uploads.get(theirId) ?? [];
  // Older versions didn't remember uploads.
  if (my.length === 0 || their.length === 0)
    return mine.rows.get(myId)!.learner.tree === theirs.rows.get(theirId)!.learner.tree
      ? row.value
      : undefined;
  const chosen = their.find(({ number }) => number === row.value);
  const sameUpload = ({ key }: (typeof my)[number]) => key === chosen?.key;
  return my.filter(sameUpload)[their.filter(sameUpload).indexOf(chosen!)]?.number;
}
