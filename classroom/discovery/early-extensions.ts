import type { Assignment } from '../assignment/assignment.ts';
import type { Question } from '../gradebook/questions.ts';
import { nameSome } from '../pages/name-some.ts';
import { isLate } from '../unparsed/doubts.ts';
import { thresholds } from '../unparsed/thresholds.ts';
import type { Arrival, Arrivals } from './arrival.ts';
import { nameLearner } from './name-learner.ts';

/** An extension that ends before the deadline is often a typo in the month or year. */
export function askForEarlyExtensions({ learners }: Arrivals, assignment: Assignment): Question[] {
  const early = learners.filter((one) => endsEarly(one, assignment) && isLate(one, assignment));
  if (early.length === 0) return [];
  return [
    {
      about: 'unread',
      learners: early.map(({ person }) => person.id),
      exercises: assignment.exercises.map(({ exercise }) => exercise.id),
      text: `These students were late, but their extension ends before the deadline: ${nameSome(early.map(nameLearner))}.`,
      remedy: 'Correct or remove the date in the roster, then run `class grade` again.',
    },
  ];
}

/** Notes the extensions that have no effect. */
export function listIdleExtensions({ learners }: Arrivals, assignment: Assignment): string[] {
  const hasDeadline = assignment.dueMs !== null;
  const idle = learners.filter((one) =>
    hasDeadline ? endsEarly(one, assignment) && !isLate(one, assignment) : one.person.extension,
  );
  const reason = hasDeadline ? 'they end before the deadline' : 'the assignment has no "due"';
  const names = nameSome(idle.map(nameLearner));
  return idle.length > 0 ? [`These extensions have no effect, because ${reason}: ${names}.`] : [];
}

export function endsEarly({ person: { extension } }: Arrival, { dueMs }: Assignment): boolean {
  const latestMs = (dueMs ?? 0) - thresholds.sameTimeMs;
  return extension !== null && 'untilMs' in extension && extension.untilMs <= latestMs;
}
