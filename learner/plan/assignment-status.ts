import { type Assignment, isProject, roundPoints } from '../../classroom/index.ts';
import { type Exercise, finalProject } from '../../exercises/index.ts';
import { type ResultRecord, scoreFraction } from '../../grader/index.ts';
import { quoteShellArg, sum } from '../../platform/index.ts';
import { getMessages, joinItems, joinSentences, plural, t } from '../../text/messages.ts';
import { formatMinutes, minutesLeft } from '../outline/active-path.ts';
import {
  isDone,
  isExercise,
  listUnfinished,
  type Outline,
  type OutlineItem,
  type ResolvedAssignment,
} from '../outline/outline.ts';
import { isSkipped } from '../progress/decisions.ts';
import { isReached, type Progress } from '../progress/progress-state.ts';
import { assignmentMessages } from './wording.ts';

/** Looks up an exercise's current verdict, or null if it has none. */
export type VerdictLookup = (exercise: Exercise) => ResultRecord | null;

/**
 * Points as the teacher's grading will award them, before any late penalty. `worth` is the maximum.
 */
export interface Score {
  readonly earned: number;
  readonly worth: number;
}

/** An assignment's total score, plus each exercise's score by id. */
export interface Scores extends Score {
  readonly exercises: ReadonlyMap<string, Score>;
}

/** Takes the final project out of an assignment's exercises, because to a learner it's a goal. */
export function separateProject<Rules extends Pick<Assignment, 'exercises'>>(
  assignment: Rules,
): Rules & Pick<ResolvedAssignment, 'projectPoints'> {
  const project = assignment.exercises.find(({ exercise }) => isProject(exercise));
  if (!project) return assignment;
  const exercises = assignment.exercises.filter((each) => each !== project);
  return { ...assignment, exercises, projectPoints: project.points };
}

/** Only the teacher's computer awards points for the final project. */
export function hasScore({
  exercises,
  projectPoints,
}: Pick<ResolvedAssignment, 'exercises' | 'projectPoints'>): boolean {
  return exercises.length > 0 || projectPoints === undefined;
}

function needsProject({ projectPoints }: ResolvedAssignment, progress: Progress): boolean {
  return projectPoints !== undefined && !isReached({ name: finalProject.goal }, progress);
}

/** An exercise worth 0 points is a bonus, unless the whole assignment is ungraded practice. */
export function listRequiredExercises({
  exercises,
}: Pick<Assignment, 'exercises'>): Assignment['exercises'] {
  const counted = exercises.filter(({ points }) => points > 0);
  return counted.length > 0 ? counted : exercises;
}

/**
 * Scores the learner's results the way the teacher's grading will. `count` is the assignment's rule
 * for turning a result into a fraction of the exercise's points.
 */
export function scoreAssignment(
  { count, exercises }: Pick<Assignment, 'count' | 'exercises'>,
  getVerdict: VerdictLookup,
): Scores {
  const scores = exercises.map(({ exercise, points }): [string, Score] => {
    const fraction = scoreFraction(count, exercise, getVerdict(exercise));
    return [exercise.id, { earned: roundPoints(fraction * points), worth: points }];
  });
  const total = (part: keyof Score) => roundPoints(sum(scores.map(([, score]) => score[part])));
  return { earned: total('earned'), worth: total('worth'), exercises: new Map(scores) };
}

/**
 * Scores a result by the active assignment's rules if it includes the exercise, and otherwise by
 * its tests.
 */
export function scoreRecord(outline: Outline, record: ResultRecord): Score {
  const assignment = findAssignmentOf(outline, record.exercise);
  if (!assignment) return { earned: record.points, worth: record.maxPoints };
  const getVerdict = ({ id }: Exercise) => (id === record.exercise ? record : null);
  return scoreAssignment(assignment, getVerdict).exercises.get(record.exercise)!;
}

/**
 * Returns the active assignment if it includes this exercise. Its points then replace those of the
 * tests.
 */
export function findAssignmentOf(
  { assignment }: Outline,
  id: string,
): ResolvedAssignment | undefined {
  const isAssigned =
    assignment?.isActive && assignment.exercises.some(({ exercise }) => exercise.id === id);
  return isAssigned ? assignment : undefined;
}

export function formatEarnedPoints({ earned, worth }: Score): string {
  return t('{earned} of {worth} points', { earned, worth });
}

/**
 * Formats the deadline in local time, such as `due Sun 17 Jan, 23:59 CET`, adding the year if it
 * has passed. Returns an empty string if there is no deadline.
 */
export function formatDeadline({ dueMs, isPastDue }: ResolvedAssignment): string {
  if (dueMs === null) return '';
  const dateOptions = { weekday: 'short', day: 'numeric', month: 'short' } as const;
  const timeOptions = { hour: '2-digit', minute: '2-digit', timeZoneName: 'short' } as const;
  const year = isPastDue ? 'numeric' : undefined;
  const locale = getMessages()?.language ?? 'en-GB';
  const time = new Date(dueMs).toLocaleString(locale, { ...dateOptions, ...timeOptions, year });
  return isPastDue ? t('was due {time}', { time }) : t('due {time}', { time });
}

/**
 * Returns whether the assignment is still open and its required exercises all pass or are skipped.
 * Unread lessons and checkpoints don't matter.
 */
export function isReadyToHandIn(
  { assignment }: Pick<Outline, 'assignment'>,
  progress: Progress,
): boolean {
  if (!assignment?.isActive || needsProject(assignment, progress)) return false;
  return listUnfinished(assignment, progress).every(
    (item) => !isExercise(item) || isSkipped(progress, item),
  );
}

/** What an overdue assignment still needs. */
export interface LateWork {
  readonly heading: string;
  /** The command that packs it. */
  readonly command: string;
  readonly items: readonly OutlineItem[];
}

/**
 * Lists the work that's left from the overdue assignments that the course no longer follows. An
 * exercise that passed after its deadline stays listed, because it still has to be handed in.
 */
export function listLateWork(outline: Outline, progress: Progress): LateWork[] {
  const current = outline.assignment?.items ?? [];
  return (outline.overdue ?? []).flatMap(({ file, assignment: { title, required, dueMs } }) => {
    const hasPassedLate = (item: OutlineItem): boolean =>
      isExercise(item) && (progress.exercises[item.id]?.firstPassedAt ?? 0) > dueMs!;
    const items = required.filter(
      (item) => !current.includes(item) && (!isDone(item, progress) || hasPassedLate(item)),
    );
    const command = `npx course hand-in --assignment ${quoteShellArg(file)}`;
    return items.some(isExercise)
      ? [{ heading: t('Overdue: {title}', { title }), command, items }]
      : [];
  });
}

/** Returns a sentence that says how much work is left, or what to do next. */
export function describeRemainingWork(assignment: ResolvedAssignment, progress: Progress): string {
  if (!assignment.isActive)
    return t('Its deadline has passed, so the course continues without it.');
  const unfinished = listUnfinished(assignment, progress);
  const exercises = unfinished.filter(({ kind }) => kind === 'exercise').length;
  if (exercises === 0 && needsProject(assignment, progress))
    return t('Work on the final project, then submit it: npx course hand-in');
  if (assignment.goals?.length && assignment.exercises.length === 0)
    return t('Work on the goals, then report them: npx course hand-in');
  if (exercises === 0) return assignmentMessages.handIn;
  if (isReadyToHandIn({ assignment }, progress))
    return plural(
      'You skipped {count} exercise. To submit the rest: npx course hand-in',
      'You skipped {count} exercises. To submit the rest: npx course hand-in',
      exercises,
    );
  const time = formatMinutes(Math.max(1, minutesLeft(unfinished, progress)));
  return plural(
    '{count} exercise left, about {time}.',
    '{count} exercises left, about {time}.',
    exercises,
    { time },
  );
}

/**
 * Returns lines with the assignment's deadline, score and remaining work, or the reason it's
 * invalid. Returns none if there is no assignment.
 */
export function formatAssignmentLines(
  outline: Outline,
  progress: Progress,
  getVerdict: VerdictLookup,
): string[] {
  const { assignment, assignmentChoice, assignmentError } = outline;
  if (!assignment) return assignmentError ? [assignmentError] : [];
  const score = formatEarnedPoints(scoreAssignment(assignment, getVerdict));
  const { title, count, projectPoints } = assignment;
  const deadline = formatDeadline(assignment);
  return [
    deadline
      ? t('Assignment "{title}", {deadline}', { title, deadline })
      : t('Assignment "{title}"', { title }),
    ...(hasScore(assignment)
      ? [joinSentences([t('You have {score}.', { score }), assignmentMessages.counts[count]])]
      : []),
    ...(projectPoints === undefined ? [] : [assignmentMessages.project(projectPoints)]),
    describeRemainingWork(assignment, progress),
    ...listLateWork(outline, progress).flatMap(({ heading, command, items }) => [
      heading,
      `  ${joinItems(items.filter(isExercise).map(({ id }) => id))}`,
      `  ${command}`,
    ]),
    ...(assignmentChoice
      ? [
          assignmentChoice,
          t('To switch, keep only the assignment that you want in your workspace.'),
        ]
      : []),
    ...(assignmentError ? [assignmentError] : []),
  ];
}
