// A roster's "group" column can mean teams, which submit together and share a grade, or sections
// (tutorials), whose students work alone. Mistaking one for the other changes grades, so this file
// guesses when the evidence is clear and otherwise asks the teacher. `person.team` is `by-answer`
// once the teacher has confirmed a team.
import { groupBy } from '../../platform/index.ts';
import { mentions } from '../assignment/vocabulary.ts';
import { formatNameList } from '../common/format-name-list.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import type { Question } from '../store/questions.ts';
import type { ClassSubmissions, LearnerSubmissions } from './class-submissions.ts';
import { listDividedGroups } from './divided-groups.ts';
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
  const groups = [...groupBy(members, ({ person }) => person.group)];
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

/**
 * Asks the teacher whether the groups are teams, if members submitted different work or a student
 * would only get points through the group.
 */
export function askAboutGroups(
  { learners, groups }: ClassSubmissions,
  exercises: readonly string[],
): Question[] {
  if (groups) return [];
  const unconfirmed = learners.filter(({ person }) => person.group && person.team !== 'by-answer');
  const divided = listDividedGroups(unconfirmed, exercises);
  const members = unconfirmed.filter(({ person }) => divided.includes(person.group));
  const ungrouped = learners.filter(({ inRoster, person }) => inRoster && !person.group);
  const areMostUngrouped = ungrouped.length > unconfirmed.length;
  const relying = listRelyingOnGroup(unconfirmed, areMostUngrouped).filter(
    (learner) => !members.includes(learner),
  );
  if (members.length + relying.length === 0) return [];
  const names = relying.map((learner) => `${formatLearner(learner)} in "${learner.person.group}"`);
  const sentences = [
    "Are the roster's groups teams that share one grade?",
    members.length > 0 &&
      `Members of ${formatNameList(divided.map((group) => `"${group}"`))} submitted different work.`,
    relying.length > 0 &&
      `These students would get points only for another member's work: ${formatNameList(names)}.`,
  ];
  return [
    {
      about: 'groups',
      learners: [...members, ...relying].map(({ person }) => person.id),
      exercises,
      text: sentences.filter(Boolean).join(' '),
      remedy:
        'If the groups are teams, run `class grade` again with `--groups teams`. If each student works alone, as in a tutorial, use `--groups sections`. New weeks reuse your answer, unless the groups or their way of working change.',
    },
  ];
}

/**
 * Lists the students who only have another member's work, skipping obvious teams so that a class of
 * teams needs no answer. A small group is obviously a team if it or its column is called one, if
 * most students have no group, or if at least three small groups submitted and none did so more
 * than once, which isn't how tutorials behave. A name such as "Tutorial 2" or "Tue 10" outweighs
 * these statistics. Two groups are enough if all entries were matched by a group's name.
 *
 * An entry that names the student or the group counts as the student's own. Identical files prove
 * nothing, because they may be copies.
 */
function listRelyingOnGroup(
  learners: readonly LearnerSubmissions[],
  areMostUngrouped: boolean,
): LearnerSubmissions[] {
  const groups = [...new Set(learners.map(({ person }) => person.group))]
    .map((group) => learners.filter(({ person }) => person.group === group))
    .filter((members) => members.length > 1 && members[0]!.attempts.length > 0);
  const small = groups.filter((members) => members.length <= thresholds.maxTeamSize);
  const groupsSubmitOnce =
    small.length >= (learners.some(hasOwnWork) ? 3 : 2) &&
    groups.every(
      (members) => members.filter(hasOwnWork).length === 1 || members[0]!.submissions.length === 1,
    );
  const isTeam = ({ person: { group, team } }: LearnerSubmissions) =>
    group !== '0' &&
    (team !== undefined ||
      mentions(group, 'team') ||
      (!mentions(group, 'section', 'lab') && (groupsSubmitOnce || areMostUngrouped)));
  return groups
    .filter((members) => !(small.includes(members) && isTeam(members[0]!)))
    .flatMap((members) => members.filter((learner) => !hasOwnWork(learner)));
}

function hasOwnWork({ attempts, ownSubmissions = [] }: LearnerSubmissions): boolean {
  const paths = ownSubmissions.flatMap((submission) => submission.attempts.map(({ path }) => path));
  return attempts.some(({ path }) => paths.includes(path));
}
