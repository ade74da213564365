import type { Assignment } from '../assignment/assignment.ts';
import { nameSome } from '../pages/name-some.ts';
import { tellUnsureTimes } from '../pages/tell-times.ts';
import type { Arrival, Arrivals } from './arrival.ts';
import { listDivided } from './divided-groups.ts';
import { listIdleExtensions } from './early-extensions.ts';
import { findFiles } from './find-file.ts';
import { nameLearner } from './name-learner.ts';
import { listUnsureTimes } from './settle-times.ts';

const sectionsNote =
  "The roster's groups look like sections, so each student is graded individually. If they are teams, add `--groups teams`.";

/** What is good to know of a class as a whole, a line each. */
export function listNotes(arrivals: Arrivals, assignment: Assignment): string[] {
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const { learners } = arrivals;
  return [
    ...tellUntouched(learners, exercises),
    ...tellDivided(arrivals, exercises),
    ...(arrivals.assumesSections ? [sectionsNote] : []),
    ...listIdleExtensions(arrivals, assignment),
    ...tellRecoded(arrivals),
    ...tellTimes(arrivals, assignment),
  ];
}

/** A stub is rightly worth nothing, but the teacher may wonder at the zero. */
function tellUntouched(learners: readonly Arrival[], exercises: readonly string[]): string[] {
  const untouched = learners.filter(({ attempts }) => {
    const found = attempts.flatMap((attempt) =>
      [...findFiles(attempt, exercises)].flatMap(([id, one]) => {
        if ('missing' in one) return one.missing === 'not-submitted' ? [] : [false];
        return [attempt.found.untouched.has(id)];
      }),
    );
    return found.length > 0 && found.every(Boolean);
  });
  if (untouched.length === 0) return [];
  const names = nameSome(untouched.map(nameLearner));
  return [`These students submitted only unchanged stubs, which earn no points: ${names}.`];
}

/** The teacher has said that the groups are teams. */
function tellDivided({ learners, groups }: Arrivals, exercises: readonly string[]): string[] {
  const divided = groups === 'teams' ? listDivided(learners, exercises) : [];
  if (divided.length === 0) return [];
  return [
    `Members of these teams submitted different work, so the newest file for each exercise counts for the whole team: ${nameSome(divided)}.`,
  ];
}

function tellRecoded({ recoded }: Arrivals): string[] {
  if (recoded.length === 0) return [];
  const names = nameSome(recoded.map(({ name, encoding }) => `"${name}" (${encoding})`));
  return [`These names aren't stored as UTF-8, so they were read in another encoding: ${names}.`];
}

/** Where a due time is set, the teacher must hear of submissions whose time is unsure. */
function tellTimes(arrivals: Arrivals, assignment: Assignment): string[] {
  const names = new Map(
    arrivals.learners.map((learner) => [learner.person.id, nameLearner(learner)]),
  );
  return tellUnsureTimes(listUnsureTimes(arrivals, assignment), (id) => names.get(id));
}
