import type { Exercise } from '../../exercises/index.ts';
import { createDefaultAssignment } from '../assignment/assignment.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { GroupMeaning } from '../discovery/class-submissions.ts';
import type { Findings } from '../discovery/findings.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { formatNameList } from '../pages/format-name-list.ts';
import type { StoredWork } from '../store/read-rows.ts';
import { shorten } from './files.ts';
import type { Recalled } from './set-up.ts';

/** Throws ClassInputError where a learner's exercise had a file, and has none now. `remedy` says how to keep it. */
export function refuseLostWork(
  before: readonly StoredWork[],
  now: readonly StoredWork[],
  remedy: string,
): void {
  const keyOf = ({ learner, exercise }: StoredWork) => `${learner} (${exercise})`;
  const listFiles = (works: readonly StoredWork[]) => works.filter(({ job }) => job !== null);
  const counting = new Set(now.map(({ exercise }) => exercise));
  const kept = new Set(listFiles(now).map(keyOf));
  const lost = listFiles(before).filter(
    (one) => counting.has(one.exercise) && !kept.has(keyOf(one)),
  );
  if (lost.length === 0) return;
  throw new ClassInputError(
    `Some of the class's earlier work is missing from these submissions: ${formatNameList([...new Set(lost.map(keyOf))])}. No grades were changed.`,
    `${remedy}\nIf that work should no longer count, add --replace. For a different assignment, use a different --out.`,
  );
}

/**
 * Notes on a `--groups` that has no effect. Throws ClassInputError only where it misleads: a learner gets nothing who may be in a
 * team. Scripts give the option each week, also in weeks without groups.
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

/** A class of an older version kept no set-up. Throws ClassInputError where it had a roster or an assignment that is not `given`. */
export function requireOldFiles(
  { rules, hasRoster }: Recalled,
  catalog: readonly Exercise[],
  out: string,
  given: { readonly roster: boolean; readonly assignment: boolean },
): void {
  const missing = [
    ...(hasRoster && !given.roster ? ['roster'] : []),
    ...(given.assignment || isWholeCourse(rules, catalog) ? [] : ['assignment']),
  ];
  if (missing.length === 0) return;
  throw new ClassInputError(
    `${shorten(out)} was graded by an older version, which didn't save the ${missing.join(' and the ')}. No grades were changed.`,
    `Add ${missing.map((one) => `--${one} FILE`).join(' and ')} one more time. After that, the settings will be remembered.`,
  );
}

function isWholeCourse(rules: GradingRules, catalog: readonly Exercise[]): boolean {
  const whole = createDefaultAssignment(catalog);
  const fields = ['title', 'dueMs', 'feedback', 'attempts', 'count', 'weight'] as const;
  const ids = new Set(rules.exercises.map(({ id }) => id));
  const own = new Map(whole.exercises.map(({ exercise, points }) => [exercise.id, points]));
  return (
    fields.every((field) => (rules[field] ?? whole[field]) === whole[field]) &&
    !rules.excused?.length &&
    ids.size >= Math.min(firstCourse, own.size) &&
    rules.exercises.every(({ id, points }) => (own.get(id) ?? points) === points)
  );
}

/** So many exercises had the first release. */
const firstCourse = 26;
