import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import type { ClassSubmissions, LearnerSubmissions } from './class-submissions.ts';
import { formatLearner } from './format-learner.ts';
import { isLate } from './grade-issues.ts';
import { thresholds } from './thresholds.ts';

/**
 * Asks the teacher about late students whose extension ends before the deadline, which is often a
 * typo in the month or year.
 */
export function askAboutEarlyExtensions(
  { learners }: ClassSubmissions,
  assignment: Assignment,
): Question[] {
  const early = learners.filter(
    (learner) => extensionEndsEarly(learner, assignment) && isLate(learner, assignment),
  );
  if (early.length === 0) return [];
  return [
    {
      about: 'unread',
      learners: early.map(({ person }) => person.id),
      exercises: assignment.exercises.map(({ exercise }) => exercise.id),
      text: `These students were late, but their extension ends before the deadline: ${formatNameList(early.map(formatLearner))}.`,
      remedy: 'Correct or remove the date in the roster, then run `class grade` again.',
    },
  ];
}

/** Returns a note about the extensions that have no effect. */
export function describeIneffectiveExtensions(
  { learners }: ClassSubmissions,
  assignment: Assignment,
): string[] {
  const hasDeadline = assignment.dueMs !== null;
  const ineffective = learners.filter((learner) =>
    hasDeadline
      ? extensionEndsEarly(learner, assignment) && !isLate(learner, assignment)
      : learner.person.extension,
  );
  const reason = hasDeadline ? 'they end before the deadline' : 'the assignment has no "due"';
  const names = formatNameList(ineffective.map(formatLearner));
  return ineffective.length > 0
    ? [`These extensions have no effect, because ${reason}: ${names}.`]
    : [];
}

export function extensionEndsEarly(
  { person: { extension } }: LearnerSubmissions,
  { dueMs }: Assignment,
): boolean {
  const latestMs = (dueMs ?? 0) - thresholds.sameTimeMs;
  return extension !== null && 'untilMs' in extension && extension.untilMs <= latestMs;
}
