import {
  type Assignment,
  computeLateness,
  formatGoalReport,
  formatSignature,
  type GoalReport,
  type HandInScore,
  roundPoints,
} from '../../classroom/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { projectDir, projectEntry, type ResultRecord } from '../../grader/index.ts';
import { getMessages, plural, t, withMessages } from '../../text/messages.ts';
import {
  formatEarnedPoints,
  hasScore,
  listRequiredExercises,
  type Score,
  type Scores,
  scoreAssignment,
  separateProject,
} from '../plan/assignment-status.ts';
import { assignmentMessages } from '../plan/wording.ts';
import { describeLeftOut, type ProjectContents } from './collect-project.ts';

/** An exercise to submit. `record` is null if the learner hasn't started it. */
export interface HandInPart {
  readonly exercise: Exercise;
  readonly record: ResultRecord | null;
  /** Whether its file is in the archive. */
  readonly isIncluded: boolean;
}

/** The information that goes into a submission's summary. */
export interface HandInDetails {
  readonly assignment: Pick<Assignment, 'title' | 'dueMs' | 'count' | 'exercises'> | null;
  /** The submitter's name, or empty if they didn't give one. */
  readonly from: string;
  readonly parts: readonly HandInPart[];
  /** Only set if the final project is assigned. */
  readonly project?: ProjectContents | undefined;
  readonly goals: GoalReport;
  readonly now: Date;
  readonly courseVersion: string;
}

/**
 * Describes what a submission contains and lacks. `text` is for whoever opens the archive,
 * `translation` is for the learner, and `scores` is for the course.
 */
export function describeHandIn(details: HandInDetails): {
  text: string;
  translation: string;
  scores: HandInScore[];
} {
  const { assignment, parts, project } = details;
  const verdictOf = ({ id }: Exercise) =>
    parts.find(({ exercise }) => exercise.id === id)?.record ?? null;
  const scores = assignment && scoreAssignment(separateProject(assignment), verdictOf);
  return {
    // The text goes into the archive, which must not depend on the learner's language.
    text: withMessages(undefined, () => formatHandIn(details, scores)),
    translation: formatHandIn(details, scores),
    scores: [
      ...parts.map((part) => scorePart(part, scores)),
      ...(project ? [scoreProject(project)] : []),
    ],
  };
}

/**
 * Returns a warning if work that's submitted now has a late penalty. Counting the best attempt doesn't
 * make this safe, because many platforms only keep the last upload.
 */
export function warnOfLatePenalty(
  { dueMs, late, timeZone }: Pick<Assignment, 'dueMs' | 'late' | 'timeZone'>,
  now: Date,
): string | null {
  const { percentOff } = computeLateness(now.getTime(), dueMs, late, timeZone);
  if (percentOff === 0) return null;
  return t(
    "Warning: unless you have an extension, work that you submit now loses {percent}%. If you've already uploaded this assignment, replacing that upload can lower your grade, even if your code is better.",
    { percent: roundPoints(percentOff) },
  );
}

function scorePart(
  { exercise: { id, file }, record, isIncluded }: HandInPart,
  scores: Scores | null,
): HandInScore {
  if (!record || !isIncluded) return { file, outcome: 'missing', points: null };
  if (record.problem) return { file, outcome: 'error', points: null };
  const points = getPoints(record, scores?.exercises.get(id));
  return { file, outcome: 'graded', points: points.worth > 0 ? points : null };
}

/** `hand-in` doesn't run the project, so it only records whether the archive has one. */
function scoreProject({ isStarted }: ProjectContents): HandInScore {
  return { file: projectEntry, outcome: isStarted ? 'graded' : 'missing', points: null };
}

function getPoints(record: ResultRecord, assigned: Score | undefined): Score {
  return assigned ?? { earned: record.points, worth: record.maxPoints };
}

function formatHandIn(
  { assignment, from, parts, project, goals, now, courseVersion }: HandInDetails,
  scores: Scores | null,
): string {
  const width = Math.max(...parts.map(({ exercise }) => exercise.file.length));
  const due = assignment?.dueMs ?? null;
  const required =
    assignment && listRequiredExercises(assignment).map(({ exercise }) => exercise.id);
  const formatStatus = (part: HandInPart): string =>
    !part.record && required && !required.includes(part.exercise.id)
      ? t('optional: not started')
      : formatPartStatus(part, scores?.exercises.get(part.exercise.id));
  return [
    assignment ? t('{title}: your submission', { title: assignment.title }) : t('Your submission'),
    ...(from ? [formatSignature(from)] : []),
    '',
    ...parts.map((part) => `  ${part.exercise.file.padEnd(width)}  ${formatStatus(part)}`),
    ...(project
      ? [`  ${`${projectDir}/`.padEnd(Math.max(0, width))}  ${formatProjectStatus(project)}`]
      : []),
    '',
    ...(project?.isStarted ? describeLeftOut(project) : []),
    ...(assignment && scores && hasScore(separateProject(assignment))
      ? [
          t('You have {points}. {rule}', {
            points: formatEarnedPoints(scores),
            rule: assignmentMessages.counts[assignment.count],
          }),
        ]
      : []),
    ...formatGoalReport(goals),
    ...(due === null ? [] : [formatDeadline(due, now)]),
    t(
      'Created {time} with course version {version}. These points were calculated on your computer.',
      { time: formatLocalTime(now), version: courseVersion },
    ),
    '',
  ].join('\n');
}

function formatPartStatus({ record, isIncluded }: HandInPart, score: Score | undefined): string {
  if (!record) return t('missing: not started');
  if (!record.problem) return formatEarnedPoints(getPoints(record, score));
  const reason = record.problem.message.split('\n')[0]!;
  return isIncluded
    ? t("included, but doesn't run: {reason}", { reason })
    : t('left out: {reason}', { reason });
}

function formatProjectStatus({ isStarted, files }: ProjectContents): string {
  if (!isStarted) return t('missing: not started');
  return plural(
    '{count} file, which your teacher will grade',
    '{count} files, which your teacher will grade',
    files.length,
  );
}

function formatDeadline(dueMs: number, now: Date): string {
  const time = formatLocalTime(new Date(dueMs));
  return now.getTime() > dueMs
    ? t('Due {time}. The deadline has passed, so this may count as late.', { time })
    : t('Due {time}.', { time });
}

/** Formats a time in the local time zone, such as `22 Dec 2026, 18:03 CET`. */
function formatLocalTime(time: Date): string {
  const dateOptions = { day: 'numeric', month: 'short', year: 'numeric' } as const;
  const timeOptions = { hour: '2-digit', minute: '2-digit', timeZoneName: 'short' } as const;
  return time.toLocaleString(getMessages()?.language ?? 'en-GB', {
    ...dateOptions,
    ...timeOptions,
  });
}
