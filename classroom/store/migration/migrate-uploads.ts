// Before records had a version, they mixed evidence with conclusions, and some facts were only
// stored as display text. This file's strings are what those versions wrote, so they never change.

import type { LateMark, RosterTime, TimeEvidence } from '../../uploads/times/time-evidence.ts';
import type { UploadRecord } from '../../uploads/times/upload-record.ts';
import type { SourcedTime } from '../../uploads/unpacking/sourced-time.ts';
import { createUploadId, getUploadPath } from '../authorship.ts';

interface UnversionedUpload
  extends Pick<TimeEvidence, 'handInMs' | 'downloadedMs' | 'firstSeen'>,
    Pick<UploadRecord, 'key' | 'relativePath' | 'upload'> {
  readonly id?: string;
  readonly origin?: string;
  readonly time: SourcedTime | null;
  readonly ownTime?: SourcedTime | null;
  readonly packed?: SourcedTime;
  readonly rosterTime?: Omit<RosterTime, 'isWorksheet'>;
  readonly late?: boolean;
  readonly lateName?: string;
  readonly lateMarkSource?: string;
}

/** One student's uploads, as any release stored them. */
export interface StoredHistory {
  readonly version?: unknown;
  readonly uploads: readonly UnversionedUpload[];
}

/** Brings a class's uploads up to the current version. The result isn't validated yet. */
export function migrateUploads(stored: readonly StoredHistory[]): readonly unknown[] {
  return addIds(addEvidence(stored));
}

/** Releases up to 0.12.0 gave uploads no ids. An earlier commit gets that of its repository. */
function addIds(stored: readonly StoredHistory[]): readonly StoredHistory[] {
  if (stored.every(({ uploads }) => uploads.every(({ id }) => id !== undefined))) return stored;
  return stored.map((history) => ({
    ...history,
    uploads: history.uploads.map((upload, index, all) => {
      const path = getUploadPath(upload);
      const isWhole = (one: UnversionedUpload): boolean =>
        one.origin !== 'commit' && getUploadPath(one) === path;
      const { key } = all.slice(index).find(isWhole) ?? all.findLast(isWhole) ?? upload;
      return { id: createUploadId(key, path), ...upload };
    }),
  }));
}

function addEvidence(stored: readonly StoredHistory[]): readonly StoredHistory[] {
  if (stored.every(({ version }) => version !== undefined)) return stored;
  return stored.map((history) => ({
    ...history,
    version: 1,
    uploads: history.uploads.map((upload) => ({ ...upload, evidence: toEvidence(upload) })),
  }));
}

function toEvidence(upload: UnversionedUpload): TimeEvidence {
  const { origin, time, ownTime, packed, rosterTime, handInMs, downloadedMs, firstSeen } = upload;
  const own = origin === 'added' ? time : ownTime;
  const isStated = own?.source === 'platform' && own.detail !== undefined;
  const isFileTime = time?.source === 'files' || time?.source === 'archive';
  const commit = /^commit (\w+)/.exec(own?.detail ?? '')?.[1];
  return {
    found: own && !isStated ? { ...own, commit } : undefined,
    stated: isStated ? { ms: own.ms, detail: own.detail! } : undefined,
    packedMs: packed?.ms,
    handInMs,
    downloadedMs,
    firstSeen,
    marks: toMarks(upload),
    previousMs: isFileTime && handInMs === undefined ? time.ms : undefined,
    roster: rosterTime && {
      ...rosterTime,
      isWorksheet: rosterTime.detail === "Moodle's grading worksheet",
    },
  };
}

function toMarks({ late: isLate, lateName, lateMarkSource }: UnversionedUpload): LateMark[] {
  if (isLate === undefined) return [];
  const named: LateMark[] = lateName ? [{ by: 'name', isLate: true, name: lateName }] : [];
  if (lateMarkSource) return [...named, { by: 'answer', isLate, detail: lateMarkSource }];
  return lateName ? named : [{ by: 'platform', isLate }];
}
