import { type Assignment, formatSignature } from '../../classroom/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import type { ResultRecord } from '../../grader/index.ts';
import { type Score, scoreAssignment, scoreText } from '../plan/assignment-standing.ts';
import { words } from '../plan/wording.ts';

/** An exercise that should be handed in; `record` is null where nobody has worked on it. */
export interface HandInPart {
  readonly exercise: Exercise;
  readonly record: ResultRecord | null;
}

/** What a hand-in is made of. */
export interface HandInFacts {
  readonly assignment: Pick<Assignment, 'title' | 'dueMs' | 'count' | 'exercises'> | null;
  /** Whose it is; empty where the learner has not said it. */
  readonly from: string;
  readonly parts: readonly HandInPart[];
  readonly now: Date;
  readonly courseVersion: string;
}

/** Says what is in a hand-in and what is missing, for its learner and for who opens it. */
export function describeHandIn({
  assignment,
  from,
  parts,
  now,
  courseVersion,
}: HandInFacts): string {
  const width = Math.max(...parts.map(({ exercise }) => exercise.file.length));
  const due = assignment?.dueMs ?? null;
  const verdictOf = (id: string) =>
    parts.find(({ exercise }) => exercise.id === id)?.record ?? null;
  const scores = assignment && scoreAssignment(assignment, verdictOf);
  return [
    assignment ? `${assignment.title}: your submission` : 'Your submission',
    ...(from ? [formatSignature(from)] : []),
    '',
    ...parts.map(
      ({ exercise, record }) =>
        `  ${exercise.file.padEnd(width)}  ${tell(record, scores?.exercises.get(exercise.id))}`,
    ),
    '',
    ...(scores ? [`You have ${scoreText(scores)}. ${words.counts[assignment.count]}`] : []),
    ...(due === null ? [] : [`Due ${tellTime(new Date(due))}.${tellLate(due, now)}`]),
    `Created ${tellTime(now)} with course version ${courseVersion}. These points were calculated on your computer.`,
    '',
  ].join('\n');
}

function tell(record: ResultRecord | null, score: Score | undefined): string {
  if (!record) return 'missing: not started';
  if (record.problem) return `included, but doesn't run: ${record.problem.message.split('\n')[0]}`;
  return scoreText(score ?? { earned: record.points, worth: record.maxPoints });
}

function tellLate(dueMs: number, now: Date): string {
  return now.getTime() > dueMs ? ' The deadline has passed, so this may count as late.' : '';
}

/** In the time of this computer, with its name: `22 Dec 2026, 18:03 CET`. */
function tellTime(time: Date): string {
  const parts = { day: 'numeric', month: 'short', year: 'numeric' } as const;
  const clock = { hour: '2-digit', minute: '2-digit', timeZoneName: 'short' } as const;
  return time.toLocaleString('en-GB', { ...parts, ...clock });
}
