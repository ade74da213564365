// Releases up to 0.11.0 stored a team's adjustment without the work that it was about, and nobody
// who joined the team got it. It's taken to be about the work that the team has today, and to leave
// out those members on purpose, so that no grade changes. The next run stores the result.
import { describeWork } from '../../teams/follow-work.ts';
import { isLonger } from '../../teams/settle-adjustments.ts';
import type { Team, Teams } from '../../teams/teams.ts';
import type { ManualExtension, TeamAttribution } from '../adjustments.ts';
import type { ClassData } from '../class-data.ts';

/** Fills in `entries`, except for a student who has left the team, whose grade keeps waiting. */
export async function addEntries<Row extends TeamAttribution>(
  log: readonly Row[],
  teams: Teams,
  data: ClassData,
): Promise<Row[]> {
  const shortened = await listShortened(log, data);
  return log.map((row) => {
    const { learner, team, entries } = row;
    if (entries || !teams.has(learner) || (team && hasLeft(learner, team, teams))) return row;
    const isForTeam = Boolean(team) && !shortened.has(row);
    return { ...row, ...describeWork(teams, learner, { isForTeam }) };
  });
}

/** A team's extension used to replace a longer one. Where it did, it becomes the student's own. */
async function listShortened(
  log: readonly TeamAttribution[],
  data: ClassData,
): Promise<Set<TeamAttribution>> {
  const rows = log.filter((row): row is ManualExtension => 'extension' in row && !row.entries);
  const shortened = new Set<TeamAttribution>();
  if (rows.length === 0) return shortened;
  const rules = (await data.facts.get('rules'))!;
  for (const { id, extension: listed } of await data.learners()) {
    const history = rows.filter(({ learner }) => learner === id);
    const last = history.at(-1);
    const own = history.findLast(({ team }) => !team)?.extension ?? listed;
    if (last?.team && isLonger(own, last.extension, rules) && (last.extension || own !== listed))
      shortened.add(last);
  }
  return shortened;
}

/** A team stayed the same if it got a new name or if members came and went, but not if both happened. */
function hasLeft(learner: string, team: Team, teams: Teams): boolean {
  const now = teams.get(learner);
  if (!now) return true;
  const hasNewcomers = now.members.some((id) => !team.members.includes(id));
  if (now.name === team.name) {
    const hasOldTeammate = now.members.some((id) => id !== learner && team.members.includes(id));
    return hasNewcomers && !hasOldTeammate;
  }
  const isSplit = team.members.some((id) => teams.has(id) && !now.members.includes(id));
  return hasNewcomers || isSplit || teams.hasName(team.name);
}
