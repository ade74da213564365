import * as v from 'valibot';
import type { StoredLearner, StoredWork } from '../store/parse-rows.ts';
import { listOf } from '../store/stored-json.ts';
import { type SubmissionTime, SubmissionTimeSchema } from '../times/wording.ts';
import { getAttemptNumber } from './attempts.ts';
import { MarkedWorkSchema } from './marked-work.ts';

export const EvidenceSchema = v.object({
  /** Oldest first. */
  attempts: listOf(v.object({ time: SubmissionTimeSchema, stubs: listOf(v.string()) })),
  /** Descriptions of where the extension and the excuse came from. */
  extension: v.string(),
  excused: v.string(),
  marked: v.optional(listOf(MarkedWorkSchema)),
});

/** The details that are stored to explain a student's grade. Only `marked` can affect it. */
export type Evidence = Readonly<v.InferOutput<typeof EvidenceSchema>>;

/** Returns an attempt's stored submission time, with its source if that was recorded. */
export function findSubmissionTime(
  work: Pick<StoredWork, 'attempt' | 'submittedMs'>,
  learner: StoredLearner,
  evidence: Evidence | undefined,
): SubmissionTime {
  const ms = work.submittedMs ?? learner.submittedMs;
  const recorded = evidence?.attempts[getAttemptNumber(work) - 1]?.time;
  // Evidence only explains the time that it was recorded with.
  return recorded?.ms === ms ? recorded : { ms };
}
