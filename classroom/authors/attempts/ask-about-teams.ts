import { escapeControlChars } from '../../../text/index.ts';
import { formatAnswerInstructions, isSameSubject } from '../../inputs/assignment/answers.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { formatTeamSubject } from '../../inputs/assignment/roster-teams.ts';
import { formatTeam } from '../../inputs/assignment/team-names.ts';
import {
  getSectionAnswer,
  listSplits,
  sectionSubjects,
} from '../../inputs/assignment/team-sections.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import { formatTeams } from './ask-about-groups.ts';
import {
  type ClassSubmissions,
  hasAttempts,
  type LearnerSubmissions,
} from './class-submissions.ts';
import { formatLearner } from './format-learner.ts';

/** Asks whether a name that occurs in several sections is one team, unless it's been graded as one. */
export function askAboutSections(
  { learners, answers, gradedTeams }: ClassSubmissions,
  exercises: readonly string[],
): Question[] {
  const people = learners.map(({ person }) => person);
  const splits = [...listSplits(people)].filter(([team, members]) =>
    members.some(({ id }) => gradedTeams?.get(id) !== team),
  );
  if (splits.length === 0 || getSectionAnswer(answers)) return [];
  const teams = splits.map(([team]) => team);
  const members = people.filter(({ group }) => teams.includes(group));
  const columns = people.flatMap(({ unparsedCells = {} }) => Object.keys(unparsedCells));
  const subject = sectionSubjects[columns.some((one) => isSameSubject(one, 'teams')) ? 1 : 0];
  const describe = (effect: string, students: readonly RosterLearner[]): string =>
    [effect, ...formatTeams(students)].join('\n  ');
  const separated = splits.flatMap(([, students]) => students);
  const names = formatNameList(teams.map((team) => `"${escapeControlChars(team)}"`));
  return [
    {
      about: 'groups',
      subject,
      learners: members.map(({ id }) => id),
      exercises,
      text: `Does each section have its own teams? These team names occur in several sections: ${names}.`,
      remedy: formatAnswerInstructions(subject, {
        'per-section': describe('each section has its own teams:', separated),
        'across-sections': describe('the same name is the same team:', members),
      }),
    },
  ];
}

/** Asks about each student whose team the roster leaves open, unless their work is clearly their own. */
export function askAboutUnknownTeams(
  { learners, groups, assumesSections }: ClassSubmissions,
  exercises: readonly string[],
): Question[] {
  if (groups === 'sections' || assumesSections) return [];
  const unplaced = learners.filter(({ person }) => person.unknownTeam && !person.excused);
  const getTree = ({ attempts }: LearnerSubmissions) => attempts.at(-1)?.contents.tree;
  return unplaced.flatMap((learner): Question[] => {
    const { reason, teams } = learner.person.unknownTeam!;
    // Moodle gives everyone in its default group a copy of the same upload.
    const isShared = unplaced.some((one) => one !== learner && getTree(one) === getTree(learner));
    if (hasAttempts(learner) && teams.length === 0 && !isShared) return [];
    const affected = learners.filter(
      (one) => one === learner || (hasAttempts(learner) && teams.includes(one.person.group)),
    );
    const choices = Object.fromEntries(teams.map((team) => [formatTeam(team), 'share its work']));
    const subject = formatTeamSubject(learner.person);
    const instructions = formatAnswerInstructions(subject, { ...choices, ignore: 'work alone' });
    return [
      {
        about: 'groups',
        learners: affected.map(({ person }) => person.id),
        exercises,
        text: `Which team is ${formatLearner(learner)} in? ${escapeControlChars(reason)}.`,
        remedy: `${instructions}\nYou can also answer with the name of any other team.`,
      },
    ];
  });
}
