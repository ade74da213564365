import type { Exercise } from '../../exercises/index.ts';
import { createDefaultAssignment } from '../assignment/assignment.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { GroupMeaning } from '../discovery/class-submissions.ts';
import type { Findings } from '../discovery/findings.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { formatNameList } from '../pages/format-name-list.ts';
import type { StoredWork } from '../store/parse-rows.ts';
import { shortenPath } from './input-files.ts';
import { coversEarlyRelease } from './newer-exercises.ts';
import type { PreviousRun } from './previous-run.ts';

/**
 * Throws ClassInputError if a student had a file for an exercise in the last run and now has none.
 * `fix` explains how to keep it.
 */
export function assertNoLostWork(
  before: readonly StoredWork[],
  after: readonly StoredWork[],
  fix: string,
): void {
  const keyOf = ({ learner, exercise }: StoredWork) => `${learner} (${exercise})`;
  const listFiles = (works: readonly StoredWork[]) => works.filter(({ job }) => job !== null);
  const exerciseIds = new Set(after.map(({ exercise }) => exercise));
  const remaining = new Set(listFiles(after).map(keyOf));
  const lost = listFiles(before).filter(
    (one) => exerciseIds.has(one.exercise) && !remaining.has(keyOf(one)),
  );
  if (lost.length === 0) return;
  throw new ClassInputError(
    `Some of the class's earlier work is missing from these submissions: ${formatNameList([...new Set(lost.map(keyOf))])}. No grades were changed.`,
    `${fix}\nIf that work should no longer count, add --replace. For a different assignment, use a different --out.`,
  );
}

/**
 * Returns a note if `--groups` has no effect, since scripts pass it even in weeks without groups.
 * Throws ClassInputError instead if that could be misleading, because a student with no submission
 * might be in a team.
 */
export function checkGroups(
  groups: GroupMeaning | undefined,
  roster: readonly RosterLearner[] | null,
  { noSubmission }: Findings,
): string[] {
  if (!groups || roster?.some(({ group }) => group !== '')) return [];
  const problem = `--groups ${groups} has no effect, because ${roster ? 'the roster has no groups' : 'there is no roster'}.`;
  if (groups === 'sections' || (roster && noSubmission.length === 0)) return [problem];
  throw new ClassInputError(problem, 'Use a roster with a "group" column, or remove --groups.');
}

/**
 * Older versions didn't save a class's setup. Throws ClassInputError if such a class had a roster
 * or assignment that isn't `provided` again.
 */
export function requireLegacyInputs(
  { rules, hasRoster }: PreviousRun,
  catalog: readonly Exercise[],
  out: string,
  provided: { readonly roster: boolean; readonly assignment: boolean },
): void {
  const missing = [
    ...(hasRoster && !provided.roster ? ['roster'] : []),
    ...(provided.assignment || isDefaultAssignment(rules, catalog) ? [] : ['assignment']),
  ];
  if (missing.length === 0) return;
  throw new ClassInputError(
    `${shortenPath(out)} was graded by an older version, which didn't save the ${missing.join(' and the ')}. No grades were changed.`,
    `Add ${missing.map((one) => `--${one} FILE`).join(' and ')} one more time. After that, the settings will be remembered.`,
  );
}

function isDefaultAssignment(rules: GradingRules, catalog: readonly Exercise[]): boolean {
  const defaults = createDefaultAssignment(catalog);
  const fields = ['title', 'dueMs', 'feedback', 'attempts', 'count', 'weight'] as const;
  const ids = new Set(rules.exercises.map(({ id }) => id));
  const defaultPoints = new Map(
    defaults.exercises.map(({ exercise, points }) => [exercise.id, points]),
  );
  return (
    fields.every((field) => (rules[field] ?? defaults[field]) === defaults[field]) &&
    !rules.excused?.length &&
    (coversEarlyRelease(rules) || catalog.every(({ id }) => ids.has(id))) &&
    rules.exercises.every(({ id, points }) => (defaultPoints.get(id) ?? points) === points)
  );
}
