import type { Assignment } from '../assignment/assignment.ts';
import { formatDateTime } from '../assignment/format-date-time.ts';
import type { Question } from '../gradebook/questions.ts';
import { formatNameList } from '../pages/format-name-list.ts';
import type { ClassSubmissions } from './class-submissions.ts';
import { formatLearner } from './format-learner.ts';
import { incursPenalty } from './resolve-submission-times.ts';

/**
 * Asks the teacher about git repositories that look late but lack the history to prove it. Those
 * grades are put on hold.
 */
export function askAboutGitHistory(
  { learners }: ClassSubmissions,
  assignment: Assignment,
): Question[] {
  const uncertain = learners.flatMap((learner) => {
    const attempts = learner.attempts.filter(
      ({ time, lateName }) =>
        time?.isUpperBound && !lateName && incursPenalty(time.ms, learner.person, assignment),
    );
    const exercises = assignment.exercises
      .map(({ exercise }) => exercise.id)
      .filter((id) => attempts.some(({ matches }) => matches.files.has(id)));
    if (exercises.length === 0) return [];
    const name = `${formatLearner(learner)} on ${formatDateTime(attempts.at(-1)!.time!.ms, assignment)}`;
    return { learner, exercises, name };
  });
  if (uncertain.length === 0) return [];
  return [
    {
      about: 'time',
      learners: uncertain.map(({ learner }) => learner.person.id),
      exercises: [...new Set(uncertain.flatMap(({ exercises }) => exercises))],
      held: uncertain.map(({ learner, exercises }) => [learner.person.id, exercises]),
      attempts: [
        ...new Set(
          uncertain.flatMap(({ learner }) => learner.attempts.map(({ number }) => number!)),
        ),
      ],
      text: `When were the graded files last changed in git? Some histories are shallow, damaged or too long to search, so they can't show whether the work is older than a late commit: ${formatNameList(uncertain.map(({ name }) => name))}.`,
      remedy:
        'Get the full history (in a shallow clone, run `git fetch --unshallow`), or enter the time in the roster\'s "submitted" column. Then run `class grade` again.',
    },
  ];
}
