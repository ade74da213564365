import { resolve, sep } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { createDefaultAssignment } from '../assignment/assignment.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { GroupMeaning } from '../discovery/class-submissions.ts';
import type { Findings } from '../discovery/findings.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { type InputFile, shortenPath } from './input-files.ts';
import { coversEarlyRelease } from './newer-exercises.ts';
import type { PreviousRun } from './previous-run.ts';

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

/** Returns a note if the teacher's own file is in the folder that they may send to a colleague. */
export function checkRosterPath(roster: InputFile | undefined, out: string): string[] {
  if (!roster || roster.change === 'gone' || !resolve(roster.path).startsWith(resolve(out) + sep))
    return [];
  return [
    `${roster.path} is inside the week's folder, with all its columns. Move it elsewhere before you share the folder.`,
  ];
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
