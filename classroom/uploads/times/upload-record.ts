// What a class stores about each upload. A platform's download only has a student's current upload,
// and a roster only has one time per student, so neither can tell on its own which time belongs to
// which work.

import * as v from 'valibot';
import { OwnerSchema } from '../../inputs/assignment/identity.ts';
import { listOf, pairOf } from '../../inputs/common/stored-json.ts';
import { entryKinds } from '../unpacking/entry.ts';
import { GoalReportSchema } from '../unpacking/goal-report.ts';
import { RecordedScoreSchema } from '../unpacking/recorded-scores.ts';
import { SourcedTimeSchema } from '../unpacking/sourced-time.ts';
import { TimeEvidenceSchema } from './time-evidence.ts';

const names = listOf(v.string());

const UploadRecordSchema = v.object({
  /** The id of its `Authorship`. An earlier commit has its repository's. */
  id: v.string(),
  /** See `getUploadKey`. */
  key: v.string(),
  /** Its position among the student's attempts, starting at 1. */
  number: v.number(),
  /** Where it was found. See `LoadedAttempt`. */
  name: v.string(),
  kind: v.picklist(entryKinds),
  path: v.string(),
  relativePath: v.string(),
  upload: v.string(),
  origin: v.optional(v.picklist(['kept', 'added', 'commit'])),
  tree: v.string(),
  /** The path and the hash of each file. */
  files: listOf(pairOf(v.string())),
  evidence: TimeEvidenceSchema,
  serial: v.nullish(v.number()),
  orderingTime: v.nullable(SourcedTimeSchema),
  zone: v.optional(
    v.object({
      subject: v.string(),
      statedZone: v.string(),
      likely: names,
      othersMs: listOf(v.number()),
    }),
  ),
  /** For each exercise that has no new work, the number of the attempt that first had its code. */
  unchangedSince: v.optional(v.record(v.string(), v.number())),
  goalReports: v.optional(listOf(GoalReportSchema)),
  recordedScores: v.optional(listOf(RecordedScoreSchema)),
});

export const LearnerHistorySchema = v.object({
  /** To change the meaning of a field, raise this and extend `migrateUploads`. */
  version: v.literal(1),
  id: v.string(),
  /** Who they were when they were last in the class. Only stored for someone who has left. */
  owner: v.optional(OwnerSchema),
  uploads: listOf(UploadRecordSchema),
  /**
   * The roster's time, and the key of the upload that it belongs to, which may be gone. If the
   * uploads have no records, it's the upload's tree.
   */
  claim: v.optional(v.object({ ms: v.number(), upload: v.string() })),
});

export type UploadRecord = Readonly<v.InferOutput<typeof UploadRecordSchema>>;

/** One student's uploads in the previous run, oldest first. */
export type LearnerHistory = Readonly<v.InferOutput<typeof LearnerHistorySchema>>;

export const UploadIdSchema = v.object({
  key: v.string(),
  /** Tells apart uploads that have the same files. */
  name: v.string(),
  /** A repository's key changes with every file in it, but the commit of the graded work doesn't. */
  commit: v.optional(v.string()),
});

/** Identifies a student's upload from one run to the next. */
export type UploadId = Readonly<v.InferOutput<typeof UploadIdSchema>>;

type Identified = Pick<UploadRecord, 'name' | 'upload' | 'evidence'> & { readonly key?: string };

export function identifyUpload({ key, name, upload, evidence }: Identified): UploadId {
  return { key: key!, name: upload ? `${name}/${upload}` : name, commit: evidence.found?.commit };
}

export function findUpload<Upload extends Identified>(
  uploads: readonly Upload[],
  { key, name, commit }: UploadId,
): Upload | undefined {
  const same = uploads.filter((one) => one.key === key);
  return (
    same.find((one) => identifyUpload(one).name === name) ??
    same[0] ??
    uploads.findLast((one) => commit && identifyUpload(one).commit === commit)
  );
}
