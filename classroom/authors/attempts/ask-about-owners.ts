import { quoteShellArg } from '../../../platform/index.ts';
import { formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import { areRosterTeammates } from '../../inputs/assignment/roster-teams.ts';
import { formatTeam } from '../../inputs/assignment/team-names.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import type { ClassSubmissions, LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';
import { getContentKey, hasOnlyStubs, listStartedExercises } from './find-exercise-files.ts';
import { formatAttempt, formatLearner } from './format-learner.ts';
import {
  createCopyOwnerFinder,
  createDocumentOwnerFinder,
  createNameOwnerFinder,
} from './likely-owners.ts';

/** Asks whether an unmatched entry is from a student who already has another one. */
export function askAboutOwners(
  { learners, hasRoster }: ClassSubmissions,
  exercises: readonly string[],
): Question[] {
  const owners = learners.filter(
    ({ inRoster, attempts }) => inRoster === hasRoster && attempts.length > 0,
  );
  const findOwners = hasRoster ? createNameOwnerFinder(owners) : createCopyOwnerFinder(owners);
  const withStubs = owners.filter(
    ({ inRoster, attempts }) => inRoster && hasOnlyStubs(attempts, exercises),
  );
  const absent = learners.filter(
    ({ inRoster, attempts, person }) => inRoster && attempts.length === 0 && !person.excused,
  );
  return learners
    .filter(({ inRoster }) => !inRoster)
    .flatMap((stranger) =>
      stranger.attempts.flatMap((unmatched) => {
        const teams = new Set(stranger.namedTeams);
        const named = findOwners(unmatched).filter(({ person }) => !teams.has(person.group));
        const members = [...teams].map((team) => owners.find((one) => one.person.group === team));
        if (teams.size + named.length > 0)
          return [...members, ...named].flatMap((owner) =>
            owner ? askAboutUpload(unmatched, owner, owners, teams, exercises) : [],
          );
        return isIdentified(stranger) ? [] : askAboutStubs(unmatched, withStubs, absent, exercises);
      }),
    );
}

/** Asks about an entry that names a student or a team: `ada (1).zip`, `More/ada.zip`. */
function askAboutUpload(
  unmatched: LoadedAttempt,
  owner: LearnerSubmissions,
  learners: readonly LearnerSubmissions[],
  namedTeams: ReadonlySet<string>,
  exercises: readonly string[],
): Question[] {
  const affected = exercises.filter((id) => {
    const content = getContentKey(unmatched, id, exercises);
    return (
      content !== null &&
      owner.attempts.every((attempt) => getContentKey(attempt, id, exercises) !== content)
    );
  });
  if (affected.length === 0) return [];
  const { id, group } = owner.person;
  // A sender who has moved has other teammates now than for their last upload.
  const sharesWork = ({ person, attempts }: LearnerSubmissions): boolean =>
    areRosterTeammates(person, owner.person) ||
    attempts.some((one) => one.id === owner.attempts.at(-1)!.id);
  const team = namedTeams.has(group) ? formatTeam(group) : undefined;
  return [
    {
      about: 'owner',
      learners: learners.filter(sharesWork).map(({ person }) => person.id),
      exercises: affected,
      basis: formatAttempt(unmatched).split('/'),
      text: `Is "${formatAttempt(unmatched)}" another upload from ${team ?? formatLearner(owner)}? It differs from "${owner.attempts.at(-1)!.name}".`,
      remedy: owner.inRoster
        ? formatRemedy(unmatched, team ?? id, 'it counts as one of their uploads')
        : `If so, put it in one folder with the student's other work and name that folder "${id}". If it belongs to another student, rename it. Then run \`class grade\` again. To skip it, add:\n  --answer ${quoteShellArg(`${unmatched.name}=ignore`)}`,
    },
  ];
}

/**
 * Asks about work that matches no one. A student who changes their username gets a new repository of
 * stubs, and their work stays in the old one. It may just as well be from an `absent` student.
 */
function askAboutStubs(
  unmatched: LoadedAttempt,
  withStubs: readonly LearnerSubmissions[],
  absent: readonly LearnerSubmissions[],
  exercises: readonly string[],
): Question[] {
  const affected = listStartedExercises(unmatched, exercises);
  if (affected.length === 0 || withStubs.length === 0) return [];
  const candidates = [...withStubs, ...absent];
  const named = createDocumentOwnerFinder(candidates)(unmatched.name, true);
  const likely = named.length > 0 ? named : candidates;
  const namedAbsent = absent.filter((one) => named.includes(one));
  const hint =
    namedAbsent.length > 0
      ? ` Its name resembles ${formatNameList(namedAbsent.map(formatLearner))}, who submitted nothing.`
      : '';
  return [
    {
      about: 'owner',
      learners: withStubs.map(({ person }) => person.id),
      exercises: affected,
      basis: formatAttempt(unmatched).split('/'),
      text: `Whose work is "${formatAttempt(unmatched)}"? It isn't matched to anyone, and these students would be graded on unchanged stubs: ${formatNameList(withStubs.map(formatLearner))}.${hint}`,
      remedy: formatRemedy(
        unmatched,
        likely.length > 1 ? 'STUDENT' : likely[0]!.person.id,
        'it is their work',
      ),
    },
  ];
}

/** Returns whether a platform gives the full name of someone who isn't on the roster. */
function isIdentified({ submissions, possibleMatches }: LearnerSubmissions): boolean {
  const owners = submissions.flatMap((submission) => submission.owners);
  return (
    possibleMatches.length === 0 && owners.every(({ ids, name }) => name && !ids.includes(name))
  );
}

function formatRemedy({ name }: LoadedAttempt, student: string, effect: string): string {
  const choices = { [student]: effect, ignore: "it doesn't count for anyone" };
  return `${formatAnswerInstructions(name, choices)}\nYou can also answer with any other student on the roster.`;
}
