import * as v from 'valibot';
import { type ResultRecord, type ScorableRecord, withCurrentGroups } from '../../grader/index.ts';
import { type Extension, ExtensionSchema } from '../inputs/assignment/late-policy.ts';
import { listOf, parseStored } from '../inputs/common/stored-json.ts';
import type { EntryKind } from '../uploads/unpacking/entry.ts';
import type { Row } from './database.ts';

/** A student and what was imported from their submission. */
export interface StoredLearner {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly group: string;
  readonly extension: Extension | null;
  /** Their file or folder among the submissions, or null if they have none. */
  readonly entry: string | null;
  readonly kind: EntryKind | null;
  readonly tree: string | null;
  readonly submittedMs: number | null;
  /** Why none of the submission can be graded. */
  readonly problem: string | null;
  readonly remarks: readonly string[];
  readonly inRoster: boolean;
  /** Whether the roster or the assignment excuses the student. */
  readonly excused?: boolean;
}

/** One attempt by a student at one exercise: the job that grades it, or the reason there's none. */
export interface StoredWork {
  readonly learner: string;
  readonly exercise: string;
  /** Attempts are numbered from 1, oldest first. Absent if there's only one. */
  readonly attempt?: number;
  /**
   * When this attempt was submitted. If absent or null, the student's own `submittedMs` applies.
   */
  readonly submittedMs?: number | null;
  /** The school platform's late flag, which is used when the time is unknown. */
  readonly late?: boolean | null;
  readonly job: string | null;
  readonly missing: 'not-submitted' | 'not-gradable' | null;
}

/** A job's status and score, without its full record. */
export interface JobSummary {
  readonly id: string;
  readonly exercise: string;
  readonly done: boolean;
  readonly status: ResultRecord['status'] | null;
  readonly points: number;
  readonly maxPoints: number;
  /** Why the job was set aside for the teacher to review, or null if it wasn't. */
  readonly aside: string | null;
}

export function parseLearnerRow(row: Row): StoredLearner {
  return {
    id: row.id as string,
    name: row.name as string,
    email: row.email as string,
    group: row.team as string,
    extension: parseStored(v.nullable(ExtensionSchema), row.extension, 'extensions'),
    entry: row.entry as string | null,
    kind: row.kind as EntryKind | null,
    tree: row.tree as string | null,
    submittedMs: row.submitted_ms as number | null,
    problem: row.problem as string | null,
    remarks: parseStored(listOf(v.string()), row.remarks, 'remarks'),
    inRoster: row.in_roster === 1,
    excused: row.excused === 1,
  };
}

export function parseWorkRow(row: Row): StoredWork {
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

export function parseJobSummaryRow(row: Row): JobSummary {
  return {
    id: row.id as string,
    exercise: row.exercise as string,
    done: row.state === 'done',
    status: row.status as ResultRecord['status'] | null,
    points: Number(row.points ?? 0),
    maxPoints: Number(row.max_points ?? 0),
    aside: row.aside as string | null,
  };
}

/**
 * Parses only the parts of a job's record that scoring needs, because a whole class's records are
 * held in memory at once.
 */
export function parseScorableRecord(row: Row): ScorableRecord {
  const { exercise, tests, groups, problem } = withCurrentGroups(JSON.parse(row.record as string));
  const outcomes = tests.map(({ group, status }) => ({ group, status }));
  return { exercise, tests: outcomes, problem, ...(groups && { groups }) };
}
