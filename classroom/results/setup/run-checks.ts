import { resolve, sep } from 'node:path';
import type { GroupMeaning } from '../../authors/attempts/class-submissions.ts';
import type { Findings } from '../../authors/read-class/findings.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { InputFile } from './input-files.ts';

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
