// A team has no adjustments of its own. A change for a team is stored once per member, so marks
// follow a student to another team, and grades, merges and older releases only deal with students.
import { type Extension, getExtendedDueMs } from '../assignment/late-policy.ts';
import { parseExtension } from '../assignment/parse-extension.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { resolveLearnerOrTeam } from '../matching/resolve-learner.ts';
import type { OpenedClass } from '../opened-class.ts';
import { createNameLookup } from '../people/known-names.ts';
import type { NewAdjustment } from '../store/adjustment-log.ts';
import type { ManualExtension } from '../store/adjustments.ts';
import { getLocation } from '../times/corrections.ts';

/** Whom a change is for. */
export interface Recipients {
  /** Never empty. A student who was named comes first. */
  readonly recipients: readonly GradebookRow[];
  /** The recipients and their teammates. */
  readonly team: readonly GradebookRow[];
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
  const team = [row, ...(await listTeammates(course, rows, row))];
  return { recipients: isTeam ? team : [row], team };
}

/** Lists the other students who are in a student's team on the roster, or share an upload. */
export async function listTeammates(
  course: OpenedClass,
  rows: readonly GradebookRow[],
  { learner }: GradebookRow,
): Promise<GradebookRow[]> {
  const others = rows.filter((row) => row.learner.id !== learner.id);
  if (learner.group !== '') return others.filter((row) => row.learner.group === learner.group);
  const records = await course.store.data.facts.get('uploads');
  const locations = new Map(records.map(({ id, uploads }) => [id, uploads.map(getLocation)]));
  const own = new Set(locations.get(learner.id));
  return others.filter((row) => locations.get(row.learner.id)?.some((one) => own.has(one)));
}

/**
 * Lists the members who get a team's extension. It mustn't cut short a longer one that only some
 * of them have, such as for an illness. `text` is null to remove the team's extension.
 */
export function listExtendedMembers(
  members: readonly GradebookRow[],
  text: string | null,
  rules: GradingRules,
): GradebookRow[] {
  const oldDueMs = Math.min(...members.map(({ learner }) => getDueMs(learner.extension, rules)));
  const newDueMs = getDueMs(text === null ? null : parseExtension(text, rules), rules);
  return members.filter(
    ({ learner }) => getDueMs(learner.extension, rules) <= Math.max(oldDueMs, newDueMs),
  );
}

/**
 * Returns the rows that store a team's extension. If it shortens an earlier one, members get back
 * a longer extension of their own that the earlier one had replaced.
 */
export async function createTeamExtensions(
  course: OpenedClass,
  members: readonly GradebookRow[],
  fields: NewAdjustment<'extensions'>,
): Promise<NewAdjustment<'extensions'>[]> {
  const [{ data }, rules] = [course.store, course.rules()];
  const log = await data.adjustments.list('extensions');
  const roster = new Map((await data.learners()).map(({ id, extension }) => [id, extension]));
  const isIndividual = (row: ManualExtension): boolean =>
    !log.some((other) => other.atMs === row.atMs && other.learner !== row.learner);
  return members.map(({ learner: { id, extension: current } }) => {
    const own = log.findLast((row) => row.learner === id && isIndividual(row));
    const { extension = null, text = null, reason = '' } = own ?? {};
    const ownDueMs = getDueMs(extension ?? roster.get(id)!, rules);
    const isRestored =
      getDueMs(fields.extension, rules) < ownDueMs && ownDueMs < getDueMs(current, rules);
    return { ...(isRestored ? { extension, text, reason } : fields), learner: id };
  });
}

function getDueMs(extension: Extension | null, { dueMs, timeZone }: GradingRules): number {
  return getExtendedDueMs(dueMs, extension, timeZone) ?? 0;
}
