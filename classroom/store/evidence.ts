import * as v from 'valibot';
import { listOf } from '../inputs/common/stored-json.ts';
import { SubmissionTimeSchema } from '../uploads/times/wording.ts';

export const EvidenceSchema = v.object({
  /** Oldest first. */
  attempts: listOf(v.object({ time: SubmissionTimeSchema, stubs: listOf(v.string()) })),
  /** Descriptions of where the extension and the excuse came from. */
  extension: v.string(),
  excused: v.string(),
});

/** The details that are stored to explain a student's grade. They never affect the grade itself. */
export type Evidence = Readonly<v.InferOutput<typeof EvidenceSchema>>;
