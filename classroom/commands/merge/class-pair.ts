import { decideAuthors, recallEvidence } from '../../authors/authorship/decide-authors.ts';
import { RosterTeams } from '../../authors/authorship/roster-teams.ts';
import { isSameAssignment } from '../../inputs/assignment/is-different-assignment.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { getOriginalWorth } from '../../points/gradebook/overrides.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import type { Adjustment, Change } from '../../store/adjustments.ts';
import { type Authorship, mapStudents } from '../../store/authorship.ts';
import { type ChoiceRow, hashRow, isChoice } from '../../store/hash-row.ts';
import { alignCopy } from '../../store/migration/align-copy.ts';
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
  /** The records that only the copy had, for its marks. `mine` includes them. */
  readonly newUploads?: readonly Authorship[];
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
  const stored = await readSnapshot(copy);
  const ids = matchStudents(mine, stored);
  const theirs = { ...stored, log: alignCopy(mine, stored, ids) };
  const isCopy =
    (await course.store.data.raw.getCreatedMs()) === (await copy.store.data.raw.getCreatedMs());
  if (ids.size > 0 && isCopy) {
    const newUploads = listNewUploads({ mine, theirs, ids });
    return {
      mine: { ...mine, authors: [...mine.authors, ...newUploads] },
      theirs,
      ids,
      newUploads,
    };
  }
  throw new ClassInputError(
    `That isn't a copy of ${course.out}: it holds another class or week, or was graded separately. Nothing was merged.`,
    'Pass the folder that the copy was made from as --out.',
  );
}

/** If my teams differ from theirs, it's a question who wrote an upload that only they know. */
function listNewUploads({ mine, theirs, ids }: ClassPair): Authorship[] {
  const getId = (id: string): string => ids.get(id) ?? `${id} (only in the copy)`;
  const needed = new Set(theirs.log.map((row: Change) => row.uploadId));
  for (const { id } of mine.authors) needed.delete(id);
  const listLearners = ({ rows }: ClassSnapshot) =>
    [...rows.values()].map(({ learner }) => learner);
  const teams = RosterTeams.fromLearners(listLearners(mine));
  const theirTeams = RosterTeams.fromLearners(
    listLearners(theirs).map((one) => ({ ...one, id: getId(one.id) })),
  );
  const context = {
    teams,
    regrouped: teams.listRegrouped(theirTeams),
    unconfirmed: new Set<string>(),
    sectionLike: new Set<string>(),
  };
  return theirs.authors
    .filter(({ id }) => needed.has(id))
    .map((one) => mapStudents(one, getId))
    .map((one) => decideAuthors(one, recallEvidence(one, teams), context));
}

/** Gives their rows my student ids and attempt numbers, and explains the new ones that have none. */
export function translateRows(pair: ClassPair): {
  readonly rows: Adjustment[];
  readonly skipped: string[];
} {
  const { mine, theirs, ids } = pair;
  const known = new Set(mine.log.map(hashRow));
  const lastChoices = new Map(theirs.log.filter(isChoice).map((row) => [row.learner, row]));
  const skipped = new Set<string>();
  const rows = theirs.log.flatMap((row): Adjustment[] => {
    const skip = (reason: string) => {
      if (!known.has(hashRow(row))) skipped.add(`${formatStudent(theirs, row.learner)}: ${reason}`);
      return [];
    };
    const learner = row.learner && ids.get(row.learner);
    if (learner === undefined) return skip("this student isn't in both classes");
    if (row.table === 'overrides')
      return [{ ...row, learner, worth: getOriginalWorth(row, theirs.course.rules()) }];
    if (!isChoice(row)) return [{ ...row, learner }];
    // Without the last choice, an earlier one would count.
    if (translateAttempt(pair, lastChoices.get(row.learner)!) === undefined)
      return skip("the chosen attempt is an upload that you don't have");
    return [{ ...row, learner, value: translateAttempt(pair, row) ?? row.value }];
  });
  return { rows, skipped: [...skipped] };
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
