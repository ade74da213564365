import { groupBy } from '../../platform/index.ts';
import { mentions } from '../assignment/vocabulary.ts';
import type { Question } from '../gradebook/questions.ts';
import type { Seat } from '../matching/seat-learners.ts';
import { nameSome } from '../pages/name-some.ts';
import { thresholds } from '../unparsed/thresholds.ts';
import type { Arrival, Arrivals } from './arrival.ts';
import { listDivided } from './divided-groups.ts';
import { nameLearner } from './name-learner.ts';

/** Groups are sections if most members hand in their own work, and the groups are too large for teams or are named like tutorials. */
export function areSections(seats: readonly Seat[]): boolean {
  const members = seats.filter(({ person }) => person.group && person.team !== 'by-answer');
  if (members.some(({ person }) => person.team || mentions(person.group, 'team'))) return false;
  const groups = [...groupBy(members, ({ person }) => person.group)];
  const countOwners = (some: Seat[]) => new Set(some.flatMap(({ own }) => own?.at(-1) ?? [])).size;
  return (
    countOwners(members) * 2 > members.length &&
    groups.some(([, some]) => countOwners(some) > 1) &&
    groups.every(
      ([name, some]) => mentions(name, 'section') || some.length > thresholds.maxTeamSize,
    )
  );
}

/** Asks whether the groups are teams: where members' work differs, and where a learner has points only through the group. */
export function askForGroups(
  { learners, groups }: Arrivals,
  exercises: readonly string[],
): Question[] {
  if (groups) return [];
  const unsure = learners.filter(({ person }) => person.group && person.team !== 'by-answer');
  const divided = listDivided(unsure, exercises);
  const members = unsure.filter(({ person }) => divided.includes(person.group));
  const alone = learners.filter(({ inRoster, person }) => inRoster && !person.group);
  const areMostAlone = alone.length > unsure.length;
  const sharing = listSharing(unsure, areMostAlone).filter((one) => !members.includes(one));
  if (members.length + sharing.length === 0) return [];
  const names = sharing.map((one) => `${nameLearner(one)} in "${one.person.group}"`);
  const sentences = [
    "Are the roster's groups teams that share one grade?",
    members.length > 0 &&
      `Members of ${nameSome(divided.map((group) => `"${group}"`))} submitted different work.`,
    sharing.length > 0 &&
      `These students would get points only for another member's work: ${nameSome(names)}.`,
  ];
  return [
    {
      about: 'groups',
      learners: [...members, ...sharing].map(({ person }) => person.id),
      exercises,
      text: sentences.filter(Boolean).join(' '),
      remedy:
        'If the groups are teams, run `class grade` again with `--groups teams`. If each student works alone, as in a tutorial, use `--groups sections`. Your answer will be remembered.',
    },
  ];
}

/**
 * Those who have only another member's work, unless it is plain that they are a team, so that a class of teams needs no answer.
 * It is plain if the column or the group is called a team, if most learners are in no group, or if three small groups have each
 * handed in once and none more often: tutorials are not like that. An entry that names the group or the learner is their own.
 * A name such as "Tutorial 2" or "Tue 10" outweighs these numbers. Equal files prove nothing, because they can be copies.
 */
function listSharing(learners: readonly Arrival[], areMostAlone: boolean): Arrival[] {
  const groups = [...new Set(learners.map(({ person }) => person.group))]
    .map((group) => learners.filter(({ person }) => person.group === group))
    .filter((members) => members.length > 1 && members[0]!.attempts.length > 0);
  const small = groups.filter((members) => members.length <= thresholds.maxTeamSize);
  const handInOnce =
    small.length >= 3 &&
    groups.every(
      (members) => members.filter(hasOwnWork).length === 1 || members[0]!.handIns.length === 1,
    );
  const isTeam = ({ person: { group, team } }: Arrival) =>
    group !== '0' &&
    (team !== undefined ||
      mentions(group, 'team') ||
      (!mentions(group, 'section', 'lab') && (handInOnce || areMostAlone)));
  return groups
    .filter((members) => !(small.includes(members) && isTeam(members[0]!)))
    .flatMap((members) => members.filter((one) => !hasOwnWork(one)));
}

function hasOwnWork({ attempts, own = [] }: Arrival): boolean {
  const paths = own.flatMap((handIn) => handIn.attempts.map(({ path }) => path));
  return attempts.some(({ path }) => paths.includes(path));
}
