import * as v from 'valibot';
import { SourcedTimeSchema } from '../unpacking/sourced-time.ts';

const optionalMs = v.optional(v.number());

const LateMarkSchema = v.variant('by', [
  v.object({ by: v.literal('platform'), isLate: v.boolean() }),
  /** A file or folder with a name such as `Late`. */
  v.object({ by: v.literal('name'), isLate: v.boolean(), name: v.string() }),
  /** A column or a file that the teacher has explained with `--answer`. */
  v.object({ by: v.literal('answer'), isLate: v.boolean(), detail: v.string() }),
]);

const RosterTimeSchema = v.object({
  ms: v.number(),
  detail: v.string(),
  /** True if Moodle recorded it, and false if a teacher typed it. */
  isWorksheet: v.boolean(),
  /** True if the worksheet's participant number isn't the one in the download. */
  hasOtherNumber: v.optional(v.boolean()),
  /** True if the teacher answered that it belongs to this upload. */
  isConfirmed: v.boolean(),
  /** The zone that it was read in, and the download that it came with. */
  clockZone: v.nullish(v.string()),
  downloadedMs: optionalMs,
});

/**
 * Everything that's known about when an upload was submitted, in epoch ms. It holds no conclusions.
 * Each step of a run adds its own fields and leaves the others alone. A `detail` is only for display.
 */
export const TimeEvidenceSchema = v.object({
  /** The platform's timestamp, or else the last change to the work. Canvas and Moodle have none. */
  found: v.optional(SourcedTimeSchema),
  /** Why the history of its git repository can't be read. */
  historyProblem: v.optional(v.string()),
  /** True if its git repository lacks earlier versions of the work, as a partial clone does. */
  lacksVersions: v.optional(v.boolean()),
  /** When it was packed, by the student's clock. */
  packedMs: optionalMs,
  /** The time in its hand-in.txt. */
  handInMs: optionalMs,
  /** When it was downloaded, for platforms that give the files that time. */
  downloadedMs: optionalMs,
  /** What says that it's late or on time, without a time. The last mark counts. */
  marks: v.optional(v.array(LateMarkSchema)),
  /** A time that the teacher supplied with `class add`, or pointed to with `--answer`. */
  stated: v.optional(v.object({ ms: v.number(), detail: v.string() })),
  /** What was true when the class first saw it. */
  firstSeen: v.optional(
    v.object({
      /** The assignment's deadline, which a late mark is taken to refer to. */
      dueMs: v.nullable(v.number()),
      downloadedMs: optionalMs,
      /** The time of the latest download that didn't have the upload yet. */
      absentMs: optionalMs,
      /** A time that was already in the roster, and so isn't a correction for this upload. */
      rosterMs: optionalMs,
    }),
  ),
  /** The time that the same files had in the previous run, before someone may have copied them. */
  previousMs: optionalMs,
  /** The roster's time for this upload. */
  roster: v.optional(RosterTimeSchema),
  /** The roster's current time, if it's about an older or a newer upload than this one. */
  otherRoster: v.optional(
    v.object({ ms: v.number(), isWorksheet: v.boolean(), about: v.picklist(['older', 'newer']) }),
  ),
});

export type TimeEvidence = Readonly<v.InferOutput<typeof TimeEvidenceSchema>>;
export type RosterTime = v.InferOutput<typeof RosterTimeSchema>;
export type LateMark = v.InferOutput<typeof LateMarkSchema>;

/** A download's file times have no zone, so they can be off by this much. */
export const zoneMarginMs = 86_400_000;

/** A time this far from where it's expected may be from another week, give or take a late day. */
export const otherWeekMs = 6 * 86_400_000;

/** Moodle doesn't show seconds. */
const minuteMs = 60_000;

export function addEvidence<Upload extends { readonly evidence: TimeEvidence }>(
  upload: Upload,
  evidence: TimeEvidence,
): Upload {
  return { ...upload, evidence: { ...upload.evidence, ...evidence } };
}

/** Returns undefined if nothing marks the upload as late or on time. */
export function isMarkedLate({ marks }: TimeEvidence): boolean | undefined {
  return marks?.at(-1)?.isLate;
}

/** Returns the file or folder name that marks an upload as late. */
export function findLateName({ marks = [] }: TimeEvidence): string | undefined {
  return marks.flatMap((mark) => (mark.by === 'name' && mark.isLate ? mark.name : []))[0];
}

/** Returns the time that came with the upload itself, if the student had no control over it. */
export function getTimestamp({ stated, found }: TimeEvidence): number | undefined {
  return stated?.ms ?? (found?.source === 'platform' ? found.ms : undefined);
}

/** Returns whether an upload was packed after a time, which then can't be when it was submitted. */
export function isPackedAfter({ packedMs }: TimeEvidence, ms: number): boolean {
  return packedMs !== undefined && packedMs >= ms + minuteMs;
}
