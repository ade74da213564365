// Logs are merged student by student, but the two sides may have different teams. So each side's
// changes for a team are first addressed to whoever holds that team's work in my class.
import { groupBy } from '../../platform/index.ts';
import type { Adjustment, TeamAttribution } from '../store/adjustments.ts';
import { identifyChange, shareWithTeams } from '../teams/follow-work.ts';
import type { Teams } from '../teams/teams.ts';

/** Returns whether a row is a team's, and someone has the work or the name that it follows. */
export function hasHolders({ team, entries = [] }: TeamAttribution, teams: Teams): boolean {
  return Boolean(team) && entries.some((entry) => teams.listHolders(entry).length > 0);
}

/** Creates the function that addresses one side's log. `logs` has both sides' logs. */
export function createAddresser(
  teams: Teams,
  logs: readonly (readonly Adjustment[])[],
): (log: readonly Adjustment[]) => Adjustment[] {
  const own = new Set(logs.flatMap(listOwnSubjects));
  return (log) => {
    const shared = shareWithTeams<Adjustment & TeamAttribution>(log, teams);
    const leavers = groupBy(
      shared.filter((row) => row.share?.status === 'left' && hasHolders(row, teams)),
      identifyChange,
    );
    return shared.flatMap(({ share, ...row }) => {
      const left = leavers.get(identifyChange(row))?.map(({ learner }) => learner) ?? [];
      // A copy would replace a newcomer's own value, which its author never saw.
      const isExempt = share?.status === 'inherited' && own.has(getSubject(row));
      if (!row.team) return [row];
      if (isExempt || left.includes(row.learner)) return [];
      // A leaver who comes back then gets the change as a newcomer.
      const members = row.team.members.filter((id) => !left.includes(id));
      return [{ ...row, team: { ...row.team, members } }];
    });
  };
}

/** Makes a team's row replace whatever else the team has, as if it were made today. */
export function coverPresentWork(row: Adjustment, teams: Teams): Adjustment {
  if (!('team' in row && row.team && row.entries)) return row;
  return { ...row, entries: [...new Set([...row.entries, ...teams.listEntries(row.learner)])] };
}

/** Lists where a student has a value of their own, which no change for their team has replaced. */
function listOwnSubjects(log: readonly Adjustment[]): string[] {
  const isOwn = (row: Adjustment) => !('team' in row && row.team);
  const latest = new Map(
    log
      .filter((row) => isOwn(row) || (row.table === 'overrides' && !row.group))
      .map((row) => [getSubject(row), row]),
  );
  return [...latest].flatMap(([subject, row]) => (isOwn(row) ? subject : []));
}

function getSubject(row: Adjustment): string {
  return JSON.stringify([row.table, row.learner, 'exercise' in row && row.exercise]);
}
