// A week's teams are those in its copy of the roster. Teachers edit one roster all term, so other
// teams in the file may be a correction or may be next week's. If that matters, the teacher decides.
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../platform/index.ts';
import { formatList } from '../../text/words.ts';
import { type Answers, abbreviate } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { formatLearnerName } from '../assignment/learner-name.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { LearnerSubmissions } from '../discovery/class-submissions.ts';
import { formatTarget } from '../gradebook/overrides.ts';
import type { Preview } from '../reading/preview.ts';
import { RosterChange } from '../reading/roster-change.ts';
import {
  settleExtensions,
  settleOverallComments,
  settleOverrides,
} from '../teams/settle-adjustments.ts';
import type { PreviousRun } from './previous-run.ts';
import { readSavedRoster } from './saved-roster.ts';

/** How a run's roster differs from the week's copy, if its groups do. */
export interface TeamChange {
  /** The run's roster with the saved teams. A student who is new to the class has none. */
  readonly savedTeams: readonly RosterLearner[];
  /** The students whom the week already has. */
  readonly known: ReadonlySet<string>;
  /** Whether any of them has other teammates, and not just a new team name. */
  readonly isRegrouped: boolean;
  /** Whether nothing else in the roster has changed. */
  readonly isOnlyChange: boolean;
}

export async function findTeamChange(
  { inputs, people }: PreviousRun,
  roster: readonly RosterLearner[],
  answers: Answers,
): Promise<TeamChange | undefined> {
  if (!inputs?.setup.roster) return undefined;
  const change = new RosterChange(people, roster, answers);
  const rows = await readSavedRoster(inputs, answers, roster);
  const saved = new Map(rows.map((row) => [change.getCurrentId(row.id), row]));
  const getSavedGroup = ({ id }: RosterLearner): string => saved.get(id)?.group ?? '';
  if (roster.every((row) => row.group === getSavedGroup(row))) return undefined;
  const stayers = roster.filter(({ id }) => saved.has(id));
  const listTeams = (getGroup: (row: RosterLearner) => string) => [
    ...groupBy(stayers, (row) => getGroup(row) || row).values(),
  ];
  return {
    savedTeams: roster.map((row) => ({
      ...row,
      group: getSavedGroup(row),
      team: saved.get(row.id)?.team,
    })),
    known: new Set(saved.keys()),
    isRegrouped: !isDeepStrictEqual(
      listTeams(getSavedGroup),
      listTeams(({ group }) => group),
    ),
    isOnlyChange: isDeepStrictEqual(listFacts(rows), listFacts(roster)),
  };
}

function listFacts(roster: readonly RosterLearner[]): string[] {
  return roster
    .map(({ id, name, email, extension, excused, submittedMs, entry }) =>
      JSON.stringify([id, name, email, extension, Boolean(excused), submittedMs, entry]),
    )
    .sort();
}

/** Compares the submissions as read with the saved teams and the new ones, and says who gets what. */
export function describeMoves(
  { known }: TeamChange,
  before: Preview,
  after: Preview,
  assignment: Assignment,
): string[] {
  const waiting = listWaiting(before);
  // Work that nobody had moves no grade, because anyone without work was waiting for it.
  const unmatched = before.submitted.flatMap((one) => (one.inRoster ? [] : listWork(one)));
  const had = listHoldings(before, assignment);
  const gets = listHoldings(after, assignment);
  const moves = after.submitted.flatMap(({ person }) => {
    if (!known.has(person.id) || person.excused || waiting.has(person.id)) return [];
    const old = had.get(person.id) ?? [];
    const current = gets.get(person.id) ?? [];
    const gained = current.filter((one) => !old.includes(one) && !unmatched.includes(one));
    const lost = old.filter((one) => !current.includes(one));
    return gained.length + lost.length > 0 ? [{ person, text: formatMove(gained, lost) }] : [];
  });
  return [...groupBy(moves, ({ text }) => text)].map(
    ([text, same]) => `${formatList(same.map(({ person }) => formatLearnerName(person)))} ${text}.`,
  );
}

/** Lists the students whose grade waits until the teacher says who works with whom. */
function listWaiting({ questions, partners, submitted }: Preview): Set<string> {
  return new Set([
    ...questions.flatMap(({ about, learners }) => (about === 'groups' ? learners : [])),
    ...partners.map(({ learner }) => learner),
    ...submitted.flatMap(({ person, possibleMatches }) => (possibleMatches[0] ? person.id : [])),
  ]);
}

/** Describes each student's work and marks, one item at a time. */
function listHoldings({ submitted, logs }: Preview, assignment: Assignment): Map<string, string[]> {
  const people = submitted.map(({ person }) => person);
  const points = settleOverrides(logs.overrides);
  const extensions = settleExtensions(logs.extensions, people, assignment);
  const comments = settleOverallComments(logs.overall_comments);
  const holdings = submitted.map((learner): [string, string[]] => {
    const { id } = learner.person;
    const isTheirs = (row: { readonly learner: string }): boolean => row.learner === id;
    const comment = comments.get(id);
    const marks = [
      ...[...points.active, ...points.rivals.flat()]
        .filter(isTheirs)
        .map((row) => `${row.points} points for ${formatTarget(row)}`),
      ...[...extensions.active, ...extensions.rivals.flat()]
        .filter(isTheirs)
        .map(({ text }) => `the extension "${text}"`),
      ...(comment ? [`the comment ${JSON.stringify(abbreviate(comment))}`] : []),
    ];
    return [id, [...new Set([...listWork(learner), ...marks])]];
  });
  return new Map(holdings);
}

function listWork({ attempts }: LearnerSubmissions): string[] {
  return attempts.map(({ relativePath }) => `the work in ${JSON.stringify(relativePath)}`);
}

function formatMove(gained: readonly string[], lost: readonly string[]): string {
  if (gained.length === 0) return `would lose ${formatList(lost)}`;
  const instead = lost.length > 0 ? `, instead of ${formatList(lost)}` : '';
  return `would get ${formatList(gained)}${instead}`;
}
