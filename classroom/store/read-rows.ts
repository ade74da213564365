import type { ScorableRecord } from '../../grader/index.ts';
import { type ResultRecord, withCurrentGroups } from '../../grader/index.ts';
import type { Extension } from '../assignment/late-policy.ts';
import type { EntryKind } from '../intake/entry.ts';
import type { Row } from './database.ts';

/** A learner and what was taken in from them. */
export interface StoredLearner {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly group: string;
  readonly extension: Extension | null;
  /** Their entry in the class's folder; null when there is none. */
  readonly entry: string | null;
  readonly kind: EntryKind | null;
  readonly tree: string | null;
  readonly submittedMs: number | null;
  /** Why nothing of the entry can be graded. */
  readonly problem: string | null;
  readonly remarks: readonly string[];
  readonly inRoster: boolean;
  /** Whether the roster or the assignment excuses them. */
  readonly excused?: boolean;
}

/** A learner's work on one exercise in one attempt: the job that grades it, or why there is none. */
export interface StoredWork {
  readonly learner: string;
  readonly exercise: string;
  /** Attempts count from 1, the oldest. Absent: the only one. */
  readonly attempt?: number;
  /** When this attempt was handed in. Absent or null: when the learner's entry was. */
  readonly submittedMs?: number | null;
  /** What the school's system says of it; it decides where no time is known. */
  readonly late?: boolean | null;
  readonly job: string | null;
  readonly missing: 'not-submitted' | 'not-gradable' | null;
}

/** What is known of a job without its record. */
export interface JobSummary {
  readonly id: string;
  readonly exercise: string;
  readonly done: boolean;
  readonly status: ResultRecord['status'] | null;
  readonly points: number;
  readonly maxPoints: number;
  readonly durationMs: number;
  /** Why the teacher should look at it; null when there is no reason. */
  readonly aside: string | null;
}

/** A learner as stored. */
export function learnerOf(row: Row): StoredLearner {
  return {
    id: row.id as string,
    name: row.name as string,
    email: row.email as string,
    group: row.team as string,
    extension: row.extension === null ? null : JSON.parse(row.extension as string),
    entry: row.entry as string | null,
    kind: row.kind as EntryKind | null,
    tree: row.tree as string | null,
    submittedMs: row.submitted_ms as number | null,
    problem: row.problem as string | null,
    remarks: JSON.parse(row.remarks as string),
    inRoster: row.in_roster === 1,
    excused: row.excused === 1,
  };
}

/** A learner's work as stored. */
export function workOf(row: Row): StoredWork {
  return {
    learner: row.learner as string,
    exercise: row.exercise as string,
    attempt: Number(row.attempt),
    job: row.job as string | null,
    missing: row.missing as StoredWork['missing'],
    submittedMs: row.submitted_ms as number | null,
    late: row.late === null ? null : row.late === 1,
  };
}

/** A job as stored, without its record. */
export function summaryOf(row: Row): JobSummary {
  return {
    id: row.id as string,
    exercise: row.exercise as string,
    done: row.state === 'done',
    status: row.status as ResultRecord['status'] | null,
    points: Number(row.points ?? 0),
    maxPoints: Number(row.max_points ?? 0),
    durationMs: Number(row.duration_ms ?? 0),
    aside: row.aside as string | null,
  };
}

/** Of a job's record only what counting needs: those of a whole class are held at once. */
export function countableOf(row: Row): ScorableRecord {
  const { exercise, tests, groups, problem } = withCurrentGroups(JSON.parse(row.record as string));
  const ended = tests.map(({ group, status }) => ({ group, status }));
  return { exercise, tests: ended, problem, ...(groups && { groups }) };
}
