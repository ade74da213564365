import type { Assignment } from '../assignment/assignment.ts';
import { tellMoment } from '../assignment/tell-moment.ts';
import type { Question } from '../gradebook/questions.ts';
import { nameSome } from '../pages/name-some.ts';
import type { Arrivals } from './arrival.ts';
import { nameLearner } from './name-learner.ts';
import { costsPoints } from './settle-times.ts';

/** Holds the grades of learners whose repository looks late, but lacks the history that would prove it. */
export function askForHistory({ learners }: Arrivals, assignment: Assignment): Question[] {
  const unsure = learners.flatMap((learner) => {
    const attempts = learner.attempts.filter(
      ({ time, lateBy }) =>
        time?.isUpperBound && !lateBy && costsPoints(time.ms, learner.person, assignment),
    );
    const exercises = assignment.exercises
      .map(({ exercise }) => exercise.id)
      .filter((id) => attempts.some(({ found }) => found.files.has(id)));
    if (exercises.length === 0) return [];
    const name = `${nameLearner(learner)} on ${tellMoment(attempts.at(-1)!.time!.ms, assignment)}`;
    return { learner, exercises, name };
  });
  if (unsure.length === 0) return [];
  return [
    {
      about: 'time',
      learners: unsure.map(({ learner }) => learner.person.id),
      exercises: [...new Set(unsure.flatMap(({ exercises }) => exercises))],
      held: unsure.map(({ learner, exercises }) => [learner.person.id, exercises]),
      attempts: [
        ...new Set(unsure.flatMap(({ learner }) => learner.attempts.map(({ number }) => number!))),
      ],
      text: `When were the graded files last changed in git? Some histories are shallow, damaged or too long to search, so they can't show whether the work is older than a late commit: ${nameSome(unsure.map(({ name }) => name))}.`,
      remedy:
        'Get the full history (in a shallow clone, run `git fetch --unshallow`), or enter the time in the roster\'s "submitted" column. Then run `class grade` again.',
    },
  ];
}
