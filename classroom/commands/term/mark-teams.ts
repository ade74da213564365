import { resolve } from 'node:path';
import { TeamNames } from '../../inputs/assignment/team-names.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { Term } from './term.ts';

type TeamOwner =
  | { readonly learner: StoredLearner; readonly members: readonly StoredLearner[] }
  | { readonly problem: string };

/**
 * Finds the team that a row names, such as `Red` or `Red in results/week-03`. A name alone must mean
 * the same students in every week that has it.
 */
export function findTeamOwner({ weeks, rows }: Term, text: string): TeamOwner | undefined {
  const [, shortened = text, folder = ''] = /^(.+) in (.+)$/.exec(text) ?? [];
  const named = weeks.find((week) => folder && resolve(week.folder) === resolve(folder));
  const enrolled = rows.filter(({ status }) => status !== 'left');
  const teams = (named ? [named] : weeks).flatMap((week) => {
    const students = enrolled.map(({ learner, cells }) => {
      return { learner, team: cells.find((cell) => cell.week === week)?.row?.learner.group };
    });
    const found = new TeamNames(students, ({ team }) => team).find(named ? shortened : text);
    return [...Map.groupBy(found, ({ team }) => team)].map(([team, members]) => ({
      label: `${team} in ${week.folder}`,
      members: members.map(({ learner }) => learner),
    }));
  });
  const distinct = teams.filter(
    ({ members }, index) =>
      !teams.slice(index + 1).some((later) => areSame(members, later.members)),
  );
  const [first] = distinct;
  if (distinct.length < 2) return first && { learner: first.members[0]!, members: first.members };
  const options = distinct.map(
    ({ label, members }) => `"${label}" (${formatNameList(members.map(({ name }) => name))})`,
  );
  return { problem: `several teams have had this name. Write ${options.join(' or ')}.` };
}

function areSame<T>(a: readonly T[], b: readonly T[]): boolean {
  return new Set(a).symmetricDifference(new Set(b)).size === 0;
}
