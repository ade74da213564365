// Decides who a change goes to, for commands, the marking page and early requests alike. A change
// for a team is stored once per member, together with that team, so grades and merges only deal
// with students.
import { type Extension, getExtendedDueMs } from '../assignment/late-policy.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { resolveLearnerOrTeam } from '../matching/resolve-learner.ts';
import type { OpenedClass } from '../opened-class.ts';
import { createNameLookup } from '../people/known-names.ts';
import type { NewAdjustment } from '../store/adjustment-log.ts';
import { readTeams } from './read-teams.ts';
import type { Team } from './teams.ts';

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

/**
 * Stores an extension, and returns the recipients who get it. A team's never cuts short a longer
 * one of a member's own, such as for an illness, and gives that back if it had replaced it.
 */
export async function saveExtension(
  course: OpenedClass,
  { rows, team }: Recipients,
  fields: Omit<NewAdjustment<'extensions'>, 'learner'>,
  since?: number,
): Promise<GradebookRow[]> {
  const { data } = course.store;
  const { dueMs, timeZone } = course.rules();
  const getDueMs = (extension: Extension | null): number =>
    getExtendedDueMs(dueMs, extension, timeZone) ?? 0;
  const log = await data.adjustments.list('extensions');
  const roster = new Map((await data.learners()).map(({ id, extension }) => [id, extension]));
  const extended: GradebookRow[] = [];
  const changes: NewAdjustment<'extensions'>[] = [];
  for (const row of rows) {
    const learner = row.learner.id;
    const history = log.filter((one) => one.learner === learner);
    const {
      extension = null,
      text = null,
      reason = '',
    } = history.findLast((one) => !one.team) ?? {};
    const ownDueMs = getDueMs(extension ?? roster.get(learner)!);
    if (rows.length === 1 || ownDueMs <= Math.max(getDueMs(fields.extension), getDueMs(null))) {
      extended.push(row);
      changes.push({ ...fields, learner, team });
    } else if (history.at(-1)?.team) {
      changes.push({ learner, extension, text, reason });
    }
  }
  await data.adjustments.append('extensions', changes, since);
  return extended;
}
