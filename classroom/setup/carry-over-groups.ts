// A teacher says once whether the roster's groups are teams, and new weeks reuse the answer. A wrong
// answer changes grades, so a week asks again if its groups or their way of working have changed.
import { resolve } from 'node:path';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { shortenPath } from '../common/shorten-path.ts';
import type { GroupMeaning } from '../discovery/class-submissions.ts';
import type { WeekInputs } from './graded-inputs.ts';
import { isNamedAlike, listNearbyWeeks } from './other-weeks.ts';
import type { RunRequest } from './run-request.ts';
import { readSavedRoster } from './saved-roster.ts';

/** Another week's answer to `--groups`, and the note that tells the teacher about it. */
export interface CarriedGroups {
  readonly groups: GroupMeaning;
  readonly note: string;
}

/**
 * Finds the answer that a new week can reuse, if the weeks that resemble it agree on one.
 * `readIsDivided` reads this week's submissions, so it's only called if there's a candidate.
 */
export async function carryOverGroups(
  request: RunRequest,
  roster: readonly RosterLearner[] | null,
  readIsDivided: () => Promise<boolean>,
): Promise<CarriedGroups | undefined> {
  if (request.groups || !roster?.some(({ group }) => group)) return undefined;
  const answered: WeekInputs[] = [];
  for (const week of await listNearbyWeeks(request.out, request)) {
    if (week.groups && isSameTerm(week, request) && hasSameGroups(roster, await readGroups(week)))
      answered.push(week);
  }
  if (answered.length === 0) return undefined;
  const isDivided = await readIsDivided();
  const [week, ...others] = answered.filter(
    ({ groups, setup }) => isDivided === (groups === 'sections') || isDivided === setup.isDivided,
  );
  if (!week || others.some(({ groups }) => groups !== week.groups)) return undefined;
  const opposite = week.groups === 'teams' ? 'sections' : 'teams';
  return {
    groups: week.groups!,
    note: `The roster's groups count as ${week.groups}, as they do in ${shortenPath(week.setup.out)}. If that's wrong for this week, add \`--groups ${opposite}\`.`,
  };
}

function isSameTerm({ setup }: WeekInputs, { out, roster }: RunRequest): boolean {
  return isNamedAlike(setup.out, out) || setup.roster?.path === resolve(roster || '');
}

async function readGroups(week: WeekInputs): Promise<readonly RosterLearner[]> {
  if (!week.setup.roster) return [];
  // If this version can't parse that week's roster, the teacher is simply asked again.
  return readSavedRoster(week, undefined, []).catch((error: unknown) => {
    if (error instanceof ClassInputError) return [];
    throw error;
  });
}

/** A few students may have joined or left the class, but no one has moved and no group is new. */
function hasSameGroups(now: readonly RosterLearner[], before: readonly RosterLearner[]): boolean {
  const getGroupKey = ({ group, team }: RosterLearner): string => `${team} ${group}`;
  const keyById = new Map(before.map((one) => [one.id, getGroupKey(one)]));
  const keys = new Set(keyById.values());
  const fits = (one: RosterLearner): boolean =>
    keyById.has(one.id)
      ? keyById.get(one.id) === getGroupKey(one)
      : !one.group || keys.has(getGroupKey(one));
  return now.filter(({ id }) => keyById.has(id)).length * 2 > now.length && now.every(fits);
}
