import { type Assignment, roundPoints } from '../../classroom/index.ts';
import { type ResultRecord, scoreFraction } from '../../grader/index.ts';
import { sum } from '../../platform/index.ts';
import { formatMinutes, minutesLeft } from '../outline/active-path.ts';
import { listUnfinished, type Outline, type ResolvedAssignment } from '../outline/outline.ts';
import type { Progress } from '../progress/progress-state.ts';
import { words } from './wording.ts';

/** The last result of an exercise; null if it has none. */
export type VerdictOf = (exercise: string) => ResultRecord | null;

/** Points as the class gives them, before lateness. */
export interface Score {
  readonly earned: number;
  readonly worth: number;
}

/** The score of an assignment, and of each of its exercises by id. */
export interface Scores extends Score {
  readonly exercises: ReadonlyMap<string, Score>;
}

/** What these results earn in the class. */
export function scoreAssignment(
  { count, exercises }: Pick<Assignment, 'count' | 'exercises'>,
  verdictOf: VerdictOf,
): Scores {
  const scores = exercises.map(({ exercise, points }): [string, Score] => {
    const share = scoreFraction(count, exercise, verdictOf(exercise.id));
    return [exercise.id, { earned: roundPoints(share * points), worth: points }];
  });
  const total = (part: keyof Score) => roundPoints(sum(scores.map(([, score]) => score[part])));
  return { earned: total('earned'), worth: total('worth'), exercises: new Map(scores) };
}

/** What a result earns: in the assignment that leads the way if its exercise is assigned, else by its tests. */
export function scoreRecord(outline: Outline, record: ResultRecord): Score {
  const assignment = findAssignmentOf(outline, record.exercise);
  if (!assignment) return { earned: record.points, worth: record.maxPoints };
  const verdictOf = (id: string) => (id === record.exercise ? record : null);
  return scoreAssignment(assignment, verdictOf).exercises.get(record.exercise)!;
}

/** The assignment that leads the way, if it has this exercise. Its points then replace those of the tests. */
export function findAssignmentOf(
  { assignment }: Outline,
  id: string,
): ResolvedAssignment | undefined {
  const isAssigned =
    assignment?.isActive && assignment.exercises.some(({ exercise }) => exercise.id === id);
  return isAssigned ? assignment : undefined;
}

export function scoreText({ earned, worth }: Score): string {
  return words.points(earned, worth);
}

/** `due Sun 17 Jan, 23:59 CET`, in the time of this computer; empty without a deadline. A past one has its year. */
export function dueText({ dueMs, isPastDue }: ResolvedAssignment): string {
  if (dueMs === null) return '';
  const day = { weekday: 'short', day: 'numeric', month: 'short' } as const;
  const clock = { hour: '2-digit', minute: '2-digit', timeZoneName: 'short' } as const;
  const year = isPastDue ? 'numeric' : undefined;
  return words.due(new Date(dueMs).toLocaleString('en-GB', { ...day, ...clock, year }), isPastDue);
}

/** Do all exercises of an assignment pass that can still be handed in? Lessons that are not read do not hold it up. */
export function isReadyToHandIn({ assignment }: Outline, progress: Progress): boolean {
  if (!assignment?.isActive) return false;
  return listUnfinished(assignment, progress).every(({ kind }) => kind !== 'exercise');
}

/** What is left of the assignment, or what to do with it, as a sentence. */
export function leftText(assignment: ResolvedAssignment, progress: Progress): string {
  if (!assignment.isActive) return words.over;
  const left = listUnfinished(assignment, progress);
  const exercises = left.filter(({ kind }) => kind === 'exercise').length;
  if (exercises === 0) return words.handIn;
  return words.left(exercises, formatMinutes(Math.max(1, minutesLeft(left, progress))));
}

/** The assignment with its deadline, its points and what is left; or why it is not used. Empty without one. */
export function assignmentLines(
  { assignment, assignmentError }: Outline,
  progress: Progress,
  verdictOf: VerdictOf,
): string[] {
  if (!assignment) return assignmentError ? [assignmentError] : [];
  const score = scoreText(scoreAssignment(assignment, verdictOf));
  return [
    [words.title(assignment.title), dueText(assignment)].filter(Boolean).join(', '),
    `You have ${score}. ${words.counts[assignment.count]}`,
    leftText(assignment, progress),
  ];
}
