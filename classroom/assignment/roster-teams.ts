import type { Answers } from './answers.ts';
import { NameSearch } from './name-search.ts';
import { isNoGroup } from './roster-cells.ts';
import type { RosterLearner } from './roster-learner.ts';
import { normalizeTeamName } from './team-names.ts';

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
    return group ? { ...learner, group, team: 'by-answer' } : learner;
  });
  return unifySpellings(teamed);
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
