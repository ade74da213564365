// A roster's "group" column can mean teams, which submit together and share a grade, or sections
// (tutorials), whose students work alone. The same teams may also work alone for a week, which their
// uploads don't show if someone is absent. So no one gets a teammate's work without `--groups`.

import { escapeControlChars } from '../../../text/index.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { mentions } from '../../inputs/assignment/vocabulary.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import { needsGroups } from '../authorship/decide-authors.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import type { ClassSubmissions } from './class-submissions.ts';
import { createTeamContext, noAuthorHistory } from './download-authors.ts';
import { formatLearner } from './format-learner.ts';
import { thresholds } from './thresholds.ts';

/**
 * Guesses whether the groups are sections rather than teams: most members submit their own work,
 * and every group is too large for a team or is named like a tutorial.
 */
export function areSections(learners: readonly MatchedLearner[]): boolean {
  const members = learners.filter(({ person }) => person.group && person.team !== 'by-answer');
  if (members.some(({ person }) => person.team || mentions(person.group, 'team'))) return false;
  if (members.some(({ submissions }) => submissions.some((one) => one.assignedTeam))) return false;
  const groups = [...Map.groupBy(members, ({ person }) => person.group)];
  const countOwners = (groupMembers: MatchedLearner[]) =>
    new Set(groupMembers.flatMap(({ ownSubmissions }) => ownSubmissions?.at(-1) ?? [])).size;
  return (
    countOwners(members) * 2 > members.length &&
    groups.some(([, groupMembers]) => countOwners(groupMembers) > 1) &&
    groups.every(
      ([name, groupMembers]) =>
        mentions(name, 'section') || groupMembers.length > thresholds.maxTeamSize,
    )
  );
}

/** The question lists this many teams, which is enough to recognize another week's roster. */
const maxShownTeams = 20;

/** Lists the students' teams for a question, one per line. */
export function formatTeams(students: readonly RosterLearner[]): string[] {
  const teams = [...Map.groupBy(students, ({ group }) => group || 'still open')].map(
    ([team, people]) =>
      `  ${escapeControlChars(team)}: ${formatNameList(people.map(({ name }) => name))}`,
  );
  const hiddenCount = teams.length - maxShownTeams;
  return hiddenCount > 0 ? [...teams.slice(0, maxShownTeams), `  and ${hiddenCount} more`] : teams;
}

/** Asks whether the groups are teams, if a student would get a teammate's work. */
export function askAboutGroups(
  { learners, authors, groups }: ClassSubmissions,
  exercises: readonly string[],
): Question[] {
  const context = createTeamContext(learners, noAuthorHistory, { groups });
  const open = authors.filter((one) => !one.decidedBy && needsGroups(one, context));
  const senders = new Map(open.map((one) => [one.id, one.senders]));
  const waiting = learners.filter(({ person, attempts }) =>
    attempts.some(({ id }) => senders.get(id!)?.includes(person.id) === false),
  );
  if (waiting.length === 0) return [];
  const members = learners
    .map(({ person }) => person)
    .filter(({ id }) => context.unconfirmed.has(id));
  return [
    {
      about: 'groups',
      learners: waiting.map(({ person }) => person.id),
      exercises,
      text: `Are the roster's groups teams that share one grade this week? If so, these students get a teammate's work: ${formatNameList(waiting.map(formatLearner))}.`,
      remedy: [
        'Check that these are the groups of this week:',
        ...formatTeams(members),
        'If they are teams, run `class grade` again with `--groups teams`. If each student works alone, use `--groups sections`.',
      ].join('\n'),
    },
  ];
}
