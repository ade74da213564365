// A week's teams are those in its copy of the roster. Teachers edit one roster all term, so other
// teams in the file may be a correction or may be next week's. Only the teacher knows which.

import { escapeControlChars } from '../../../text/index.ts';
import type { GroupMeaning } from '../../authors/attempts/class-submissions.ts';
import { RosterTeams } from '../../authors/authorship/roster-teams.ts';
import { RosterChange } from '../../authors/read-class/roster-change.ts';
import type { Answers } from '../../inputs/assignment/answers.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { readSavedFile } from './input-files.ts';
import { listNearbyWeeks } from './other-weeks.ts';
import type { PreviousRun } from './previous-run.ts';
import { parseForWeek, readSavedRoster } from './saved-roster.ts';

/** The question lists this many students, which is enough to tell the two apart. */
const maxShownMoves = 20;

/** Describes how a run's teams differ from the week's saved ones, one student per line. */
export async function listTeamChanges(
  { inputs, people, learners }: PreviousRun,
  roster: readonly RosterLearner[],
  answers: Answers,
  groups: GroupMeaning | undefined,
): Promise<string[]> {
  // Groups that count as sections move no one's work.
  const usesGroups = groups ? groups === 'teams' : learners.some(({ group }) => group);
  const toTeams = (rows: readonly RosterLearner[]): RosterTeams =>
    new RosterTeams(
      rows.map(({ id, group, team }) => ({
        id,
        group: usesGroups || team === 'by-answer' ? group : '',
      })),
    );
  if (
    !inputs?.setup.roster ||
    !(roster.some(({ group }) => group) || learners.some(({ group }) => group))
  )
    return [];
  const change = new RosterChange(people, roster, answers);
  const saved = await readSavedRoster(inputs, answers, roster);
  const before = toTeams(saved.map((row) => ({ ...row, id: change.getCurrentId(row.id) })));
  const after = toTeams(roster);
  if (after.listRegrouped(before).size === 0) return [];
  const format = (team: string): string => (team ? `"${escapeControlChars(team)}"` : 'no team');
  const lines = roster
    .filter(({ id }) => before.getTeam(id) !== after.getTeam(id))
    .map((row) => {
      const from = before.has(row.id)
        ? `had ${format(before.getTeam(row.id))}`
        : 'is new to the class';
      return `${formatLearnerName(row)} ${from}, and now has ${format(after.getTeam(row.id))}.`;
    });
  const hiddenCount = lines.length - maxShownMoves;
  return hiddenCount > 0 ? [...lines.slice(0, maxShownMoves), `And ${hiddenCount} more.`] : lines;
}

/** Returns the roster that a week which isn't graded yet will most likely have, if any is known. */
export async function readNearestRoster(out: string): Promise<RosterLearner[]> {
  const weeks = (await listNearbyWeeks(out)).filter(({ setup }) => setup.roster);
  const sorted = weeks.toSorted((a, b) =>
    a.setup.out.localeCompare(b.setup.out, 'en', { numeric: true }),
  );
  const week =
    sorted.findLast(({ setup }) => setup.out.localeCompare(out, 'en', { numeric: true }) < 0) ??
    sorted[0];
  if (!week) return [];
  // The teacher's file is ahead of that week's copy.
  const file = readSavedFile({ ...week.setup.roster!, declined: undefined }, 'roster');
  return parseForWeek(week, file).catch((error: unknown) => {
    // The week's own first roster then decides.
    if (error instanceof ClassInputError) return [];
    throw error;
  });
}
