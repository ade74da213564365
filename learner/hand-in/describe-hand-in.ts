import {
  type Assignment,
  formatGoalReport,
  formatSignature,
  type GoalReport,
} from '../../classroom/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import type { ResultRecord } from '../../grader/index.ts';
import { withMessages } from '../../text/messages.ts';
import { formatEarnedPoints, type Score, scoreAssignment } from '../plan/assignment-status.ts';
import { assignmentMessages } from '../plan/wording.ts';

/** An exercise to submit. `record` is null if the learner hasn't started it. */
export interface HandInPart {
  readonly exercise: Exercise;
  readonly record: ResultRecord | null;
}

/** The information that goes into a submission's summary. */
export interface HandInDetails {
  readonly assignment: Pick<Assignment, 'title' | 'dueMs' | 'count' | 'exercises'> | null;
  /** The submitter's name, or empty if they didn't give one. */
  readonly from: string;
  readonly parts: readonly HandInPart[];
  readonly goals: GoalReport;
  readonly now: Date;
  readonly courseVersion: string;
}

/** Summarizes what a submission contains and lacks, for both the learner and whoever opens it. */
export function describeHandIn(details: HandInDetails): string {
  // The text goes into the archive, which must not depend on the learner's language.
  return withMessages(undefined, () => formatHandIn(details));
}

function formatHandIn({
  assignment,
  from,
  parts,
  goals,
  now,
  courseVersion,
}: HandInDetails): string {
  const width = Math.max(...parts.map(({ exercise }) => exercise.file.length));
  const due = assignment?.dueMs ?? null;
  const verdictOf = ({ id }: Exercise) =>
    parts.find(({ exercise }) => exercise.id === id)?.record ?? null;
  const scores = assignment && scoreAssignment(assignment, verdictOf);
  return [
    assignment ? `${assignment.title}: your submission` : 'Your submission',
    ...(from ? [formatSignature(from)] : []),
    '',
    ...parts.map(
      ({ exercise, record }) =>
        `  ${exercise.file.padEnd(width)}  ${formatPartStatus(record, scores?.exercises.get(exercise.id))}`,
    ),
    '',
    ...(scores
      ? [`You have ${formatEarnedPoints(scores)}. ${assignmentMessages.counts[assignment.count]}`]
      : []),
    ...formatGoalReport(goals),
    ...(due === null
      ? []
      : [`Due ${formatLocalTime(new Date(due))}.${formatLateWarning(due, now)}`]),
    `Created ${formatLocalTime(now)} with course version ${courseVersion}. These points were calculated on your computer.`,
    '',
  ].join('\n');
}

function formatPartStatus(record: ResultRecord | null, score: Score | undefined): string {
  if (!record) return 'missing: not started';
  if (record.problem) return `included, but doesn't run: ${record.problem.message.split('\n')[0]}`;
  return formatEarnedPoints(score ?? { earned: record.points, worth: record.maxPoints });
}

function formatLateWarning(dueMs: number, now: Date): string {
  return now.getTime() > dueMs ? ' The deadline has passed, so this may count as late.' : '';
}

/** Formats a time in the local time zone, such as `22 Dec 2026, 18:03 CET`. */
function formatLocalTime(time: Date): string {
  const dateOptions = { day: 'numeric', month: 'short', year: 'numeric' } as const;
  const timeOptions = { hour: '2-digit', minute: '2-digit', timeZoneName: 'short' } as const;
  return time.toLocaleString('en-GB', { ...dateOptions, ...timeOptions });
}
