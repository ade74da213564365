// What a class stores about each upload. A platform's download only has a student's current upload,
// and a roster only has one time per student, so neither can tell on its own which time belongs to
// which work.
import * as v from 'valibot';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { entryKinds } from '../intake/entry.ts';
import { RecordedScoreSchema } from '../intake/recorded-scores.ts';
import { SourcedTimeSchema } from '../intake/sourced-time.ts';
import { migrateUploads } from './migrate-uploads.ts';
import { TimeEvidenceSchema } from './time-evidence.ts';

const list = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());
const names = list(v.string());

const UploadRecordSchema = v.object({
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
  files: list(v.pipe(v.tuple([v.string(), v.string()]), v.readonly())),
  evidence: TimeEvidenceSchema,
  serial: v.nullish(v.number()),
  orderingTime: v.nullable(SourcedTimeSchema),
  zone: v.optional(
    v.object({
      subject: v.string(),
      statedZone: v.string(),
      likely: names,
      othersMs: list(v.number()),
    }),
  ),
  /** For each exercise that has no new work, the number of the attempt that first had its code. */
  unchangedSince: v.optional(v.record(v.string(), v.number())),
  goalReports: v.optional(
    list(v.object({ reached: names, notReached: names, from: v.optional(v.string()) })),
  ),
  recordedScores: v.optional(list(RecordedScoreSchema)),
});

const LearnerHistorySchema = v.object({
  /** To change the meaning of a field, raise this and extend `migrateUploads`. */
  version: v.literal(1),
  id: v.string(),
  /** Who they were when they were last in the class. Only stored for someone who has left. */
  owner: v.optional(
    v.object({ id: v.string(), name: v.string(), roster: v.number(), entries: names }),
  ),
  uploads: list(UploadRecordSchema),
  /**
   * The roster's time, and the key of the upload that it belongs to, which may be gone. For a class
   * from an older version, it's the upload's tree.
   */
  claim: v.optional(v.object({ ms: v.number(), upload: v.string() })),
});

export type UploadRecord = Readonly<v.InferOutput<typeof UploadRecordSchema>>;

/** One student's uploads in the previous run, oldest first. */
export type LearnerHistory = Readonly<Omit<v.InferOutput<typeof LearnerHistorySchema>, 'version'>>;

/** The part of a class's store that holds the records. */
interface Metadata {
  getMetadata(name: string): Promise<string | null>;
  setMetadata(name: string, value: string): Promise<void>;
}

/** Every gradebook needs the records, and they only change when the class is graded. */
const cache = new WeakMap<Metadata, { text: string; learners: readonly LearnerHistory[] }>();

/** Returns null for a class from before uploads were recorded. Throws ClassInputError. */
export async function readUploadRecords(data: Metadata): Promise<readonly LearnerHistory[] | null> {
  const text = await data.getMetadata('uploads');
  if (!text) return null;
  if (cache.get(data)?.text !== text) cache.set(data, { text, learners: parseRecords(text) });
  return cache.get(data)!.learners;
}

/** Stores the fields that the schema names, and no others. */
export function writeUploadRecords(
  data: Metadata,
  learners: readonly LearnerHistory[],
): Promise<void> {
  const records = learners.map((one) => v.parse(LearnerHistorySchema, { ...one, version: 1 }));
  return data.setMetadata('uploads', JSON.stringify(records));
}

function parseRecords(text: string): LearnerHistory[] {
  try {
    return v.parse(v.array(LearnerHistorySchema), JSON.parse(text).map(migrateUploads));
  } catch (error) {
    const place = v.isValiError(error) ? ` at ${v.getDotPath(error.issues[0])}` : '';
    throw new ClassInputError(
      `The class's record of uploads can't be read${place}: ${(error as Error).message}.`,
      'If a newer version of the course graded this class, upgrade. Otherwise, restore the class from a backup, or grade into a new --out folder.',
    );
  }
}

/** Identifies a student's upload from one run to the next. Stored as JSON. */
export interface UploadId {
  readonly key: string;
  /** Tells apart uploads that have the same files. */
  readonly name: string;
  /** A repository's key changes with every file in it, but the commit of the graded work doesn't. */
  readonly commit?: string | undefined;
}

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
