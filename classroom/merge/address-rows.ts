// Logs are merged student by student, but the two sides may have different teams. So each side's
// changes for a team are first addressed to whoever holds that team's work in my class.
import { groupBy } from '../../platform/index.ts';
import type { Adjustment, TeamAttribution } from '../store/adjustments.ts';
import { identifyChange, shareWithTeams } from '../teams/follow-work.ts';
import type { Teams } from '../teams/teams.ts';
import { type Conflict, listLatest } from './merge-logs.ts';
import type { Entry } from './read-entries.ts';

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

/**
 * The two sides of a conflict may follow different uploads of one team. So the winner is made again
 * with all of them in view, or the loser would remain as the team's second value.
 */
export function restateTeamWinners(
  merged: readonly Entry[],
  settled: readonly Conflict<Entry>[],
  teams: Teams,
): Entry[] {
  const subjects = settled
    .map(({ mine, theirs }) => [...mine, ...theirs])
    .filter((entries) => !entries.some(({ row }) => isOwn(row)))
    .flatMap((entries) => entries.map(({ subject }) => subject));
  const atMs = Date.now();
  return listLatest(merged).flatMap(({ row, ...entry }) => {
    if (!subjects.includes(entry.subject) || !('entries' in row && row.entries)) return [];
    const entries = [...new Set([...row.entries, ...teams.listEntries(row.learner)])];
    return { ...entry, row: { ...row, entries, atMs } };
  });
}

/** A team's change that has lost a conflict only stays on record, and follows no work. */
export function detach(entry: Entry): Entry {
  return isOwn(entry.row) ? entry : { ...entry, row: { ...entry.row, entries: [] } as Adjustment };
}

function isOwn(row: Adjustment): boolean {
  return !('team' in row && row.team);
}

/** Lists where a student has a value of their own, which no change for their team has replaced. */
function listOwnSubjects(log: readonly Adjustment[]): string[] {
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
