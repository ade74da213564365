import type { Assignment } from '../assignment/assignment.ts';
import { nameSome } from '../pages/name-some.ts';
import { tellUnsureTimes } from '../pages/tell-times.ts';
import type { ClassSubmissions, LearnerSubmissions } from './class-submissions.ts';
import { listDividedGroups } from './divided-groups.ts';
import { describeIneffectiveExtensions } from './early-extensions.ts';
import { findExerciseFiles } from './find-exercise-files.ts';
import { nameLearner } from './name-learner.ts';
import { listUnsureTimes } from './settle-times.ts';

const sectionsNote =
  "The roster's groups look like sections, so each student is graded individually. If they are teams, add `--groups teams`.";

/** What is good to know of a class as a whole, a line each. */
export function listNotes(arrivals: ClassSubmissions, assignment: Assignment): string[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const { learners } = arrivals;
  return [
    ...tellUntouched(learners, exercises),
    ...tellDivided(arrivals, exercises),
    ...(arrivals.assumesSections ? [sectionsNote] : []),
    ...describeIneffectiveExtensions(arrivals, assignment),
    ...tellRecoded(arrivals),
    ...tellTimes(arrivals, assignment),
  ];
}

/** A stub is rightly worth nothing, but the teacher may wonder at the zero. */
function tellUntouched(
  learners: readonly LearnerSubmissions[],
  exercises: readonly string[],
): string[] {
  const untouched = learners.filter(({ attempts }) => {
    const found = attempts.flatMap((attempt) =>
      [...findExerciseFiles(attempt, exercises)].flatMap(([id, one]) => {
        if ('missing' in one) return one.missing === 'not-submitted' ? [] : [false];
        return [attempt.matches.untouched.has(id)];
      }),
    );
    return found.length > 0 && found.every(Boolean);
  });
  if (untouched.length === 0) return [];
  const names = nameSome(untouched.map(nameLearner));
  return [`These students submitted only unchanged stubs, which earn no points: ${names}.`];
}

/** The teacher has said that the groups are teams. */
function tellDivided(
  { learners, groups }: ClassSubmissions,
  exercises: readonly string[],
): string[] {
  const divided = groups === 'teams' ? listDividedGroups(learners, exercises) : [];
  if (divided.length === 0) return [];
  return [
    `Members of these teams submitted different work, so the newest file for each exercise counts for the whole team: ${nameSome(divided)}.`,
  ];
}

function tellRecoded({ nonUtf8Names }: ClassSubmissions): string[] {
  if (nonUtf8Names.length === 0) return [];
  const names = nameSome(nonUtf8Names.map(({ name, encoding }) => `"${name}" (${encoding})`));
  return [`These names aren't stored as UTF-8, so they were read in another encoding: ${names}.`];
}

/** Where a due time is set, the teacher must hear of submissions whose time is unsure. */
function tellTimes(arrivals: ClassSubmissions, assignment: Assignment): string[] {
  const names = new Map(
    arrivals.learners.map((learner) => [learner.person.id, nameLearner(learner)]),
  );
  return tellUnsureTimes(listUnsureTimes(arrivals, assignment), (id) => names.get(id));
}
