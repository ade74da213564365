import { ClassInputError } from '../common/class-input-error.ts';
import { formatNameList } from '../common/format-name-list.ts';
import type { Answers } from './answers.ts';
import { NameSearch } from './name-search.ts';
import { isNoGroup } from './roster-cells.ts';
import type { RosterLearner } from './roster-learner.ts';
import { normalizeTeamName, TeamNames } from './team-names.ts';
import { splitTeams } from './team-sections.ts';

/**
 * Groups students into teams according to the `team` and `partner` answers. Unlike other answers,
 * these apply while the roster is parsed, because teams determine who gets which submission.
 */
export function formTeams(learners: readonly RosterLearner[], answers: Answers): RosterLearner[] {
  const getCellsMeaning = ({ unparsedCells = {} }: RosterLearner, meaning: string) =>
    Object.entries(unparsedCells).flatMap(([column, text]) => {
      const [first] = answers.listForValue(column, text);
      if (first?.meaning !== meaning || isNoGroup(text)) return [];
      if (meaning === 'team') answers.recordOutcome(column, first.answer, true);
      return text;
    });
  const search = new NameSearch(learners.map((person) => ({ person })));
  const partners = new Map(learners.map(({ id }) => [id, [id]]));
  for (const learner of learners) {
    const named = getCellsMeaning(learner, 'partner').flatMap((text) => search.inCell(text, true));
    const team = [...new Set([learner.id, ...named].flatMap((id) => partners.get(id)!))].sort();
    for (const id of team) partners.set(id, team);
  }
  const teamed = learners.map((learner): RosterLearner => {
    const ids = partners.get(learner.id)!;
    const group = ids.length > 1 ? ids.join(' + ') : getCellsMeaning(learner, 'team')[0];
    if (!group) return learner;
    const listed = ids.length > 1 && { isListedTeam: true };
    return { ...learner, ...listed, group, team: 'by-answer', unknownTeam: undefined };
  });
  const split = splitTeams(unifySpellings(teamed), answers);
  return split.map((learner) =>
    learner.unknownTeam ? joinTeam(learner, split, answers) : learner,
  );
}

/** Returns the subject of the answer that says which team a student is in. */
export function formatTeamSubject({ id }: RosterLearner): string {
  return `team of ${id}`;
}

/** Applies the answer about a student whose team the roster leaves open. */
function joinTeam(
  learner: RosterLearner,
  roster: readonly RosterLearner[],
  answers: Answers,
): RosterLearner {
  const joined = answers.tryParse(formatTeamSubject(learner), (answer) => {
    if (answer === 'ignore') return { group: '' };
    const members = new TeamNames(roster, ({ group }) => group).find(answer);
    const [member] = members;
    if (member && members.every(({ group }) => group === member.group))
      return { group: member.group, isListedTeam: true, ...(member.team && { team: member.team }) };
    const teams = new Set((member ? members : roster).flatMap(({ group }) => group || []));
    throw new ClassInputError(
      `"${answer}" isn't the name of ${member ? 'a single' : 'any'} team.`,
      `Answer with ${formatNameList([...teams, 'ignore'].map((name) => `"${name}"`))}.`,
    );
  });
  return joined || answers.ignoresRest
    ? { ...learner, ...joined, unknownTeam: undefined }
    : learner;
}

/** "Team 1", "team 1" and "Team1" are one team, which goes by its most common spelling. */
function unifySpellings(learners: readonly RosterLearner[]): RosterLearner[] {
  const names = new Map<string, string>();
  const groups = learners.map(({ group }) => group);
  for (const spellings of Map.groupBy(groups, normalizeTeamName).values()) {
    const count = (name: string): number => spellings.filter((one) => one === name).length;
    const [usual] = [...new Set(spellings)].sort((a, b) => count(b) - count(a));
    for (const spelling of spellings) names.set(spelling, usual!);
  }
  return learners.map((learner) => ({ ...learner, group: names.get(learner.group)! }));
}

/** For the steps that come before any authors are known. A student counts as their own teammate. */
export function areRosterTeammates(a: RosterLearner, b: RosterLearner): boolean {
  return a.group ? a.group === b.group : a === b;
}
