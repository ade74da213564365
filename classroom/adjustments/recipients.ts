// Decides who a change goes to, for commands, the marking page and early requests alike.
import { isDeepStrictEqual } from 'node:util';
import { getCell } from '../gradebook/get-cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { resolveLearnerOrTeam } from '../matching/resolve-learner.ts';
import type { OpenedClass } from '../opened-class.ts';
import type { NewAdjustment } from '../store/adjustment-log.ts';
import type { TeamTable } from '../store/adjustments.ts';
import { createNameLookup } from '../store/known-names.ts';
import { describeWork } from '../teams/follow-work.ts';
import { readActiveOverrides, readSharedLog, readTeams } from '../teams/read-teams.ts';
import { getStanding } from '../teams/settle-adjustments.ts';
import type { Team } from '../teams/teams.ts';

/** A change that can be made for a student or a team, without its recipient. */
export type TeamChange = {
  [Table in TeamTable]: Omit<NewAdjustment<Table>, 'learner'> & { readonly table: Table };
}[TeamTable];

/** Whom a change is for. */
export interface Recipients {
  /** Never empty. A student who was named comes first. */
  readonly rows: readonly GradebookRow[];
  /** Their teammates who don't get the change. */
  readonly others: readonly GradebookRow[];
  /** Null if the change is a student's own. */
  readonly team: Team | null;
}

/**
 * Finds the student that a teacher names, or with `wholeTeam` or a team's name, all its members.
 * Throws ClassInputError.
 */
export async function findRecipients(
  course: OpenedClass,
  name: string,
  wholeTeam: boolean = false,
): Promise<Recipients> {
  const { rows } = await course.gradebook();
  const getNames = createNameLookup(await course.store.data.facts.get('names'));
  const namesOf = ({ learner }: GradebookRow) => ({ ...getNames(learner), ...learner });
  const { learner: row, isTeam } = resolveLearnerOrTeam(rows, namesOf, name, wholeTeam);
  return listRecipients(course, { rows, row }, isTeam);
}

/** Like `findRecipients`, for a student whose row among the class's `rows` is known. */
export async function listRecipients(
  course: OpenedClass,
  { rows, row }: { readonly rows: readonly GradebookRow[]; readonly row: GradebookRow },
  wholeTeam: boolean,
): Promise<Recipients> {
  const team = (await readTeams(course.store.data)).get(row.learner.id);
  const teammates = rows.filter((one) => one !== row && team?.members.includes(one.learner.id));
  return wholeTeam
    ? { rows: [row, ...teammates], others: [], team }
    : { rows: [row], others: teammates, team: null };
}

/** Stores a change for each recipient, together with the work that it's about. */
export async function saveChange(
  course: OpenedClass,
  { rows, team }: Recipients,
  change: TeamChange,
  since?: number,
): Promise<void> {
  const { data } = course.store;
  const [first] = rows as [GradebookRow];
  const { id } = first.learner;
  const attempt = 'exercise' in change ? getCell(first, change.exercise).attempt : null;
  const work = describeWork(await readTeams(data), id, { isForTeam: team !== null, attempt });
  // Removing a student's own value gives them their team's again. Without one, it makes an exception.
  const entries = !team && (await removesOwnValue(course, id, change)) ? [] : work.entries;
  const copies = rows.map(({ learner }) => ({ ...change, ...work, entries, learner: learner.id }));
  await data.adjustments.append(change.table, copies, since);
}

async function removesOwnValue(
  { store: { data } }: OpenedClass,
  id: string,
  change: TeamChange,
): Promise<boolean> {
  if (change.table === 'extensions' && change.extension === null) {
    const log = await readSharedLog(data, 'extensions');
    return Boolean(getStanding(log.filter(({ learner }) => learner === id)).own?.extension);
  }
  if (change.table !== 'overrides' || change.points !== null) return false;
  return (await readActiveOverrides(data)).some(
    ({ learner, exercise, group, team }) =>
      !team && learner === id && exercise === change.exercise && group === change.group,
  );
}

/** Stores an extension, and returns the recipients who don't have a longer one of their own. */
export async function saveExtension(
  course: OpenedClass,
  recipients: Recipients,
  fields: Omit<NewAdjustment<'extensions'>, 'learner'>,
  since?: number,
): Promise<GradebookRow[]> {
  await saveChange(course, recipients, { ...fields, table: 'extensions' }, since);
  if (!recipients.team) return [...recipients.rows];
  const extensions = new Map(
    (await course.gradebook()).rows.map(({ learner }) => [learner.id, learner.extension]),
  );
  return recipients.rows.filter(({ learner }) =>
    isDeepStrictEqual(extensions.get(learner.id), fields.extension),
  );
}
