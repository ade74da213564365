import { findSubmissionTime } from '../../authors/attempts/evidence.ts';
import { getAttemptNumber } from '../../store/attempts.ts';
import type { Evidence } from '../../store/evidence.ts';
import type { StoredLearner, StoredWork } from '../../store/parse-rows.ts';
import type { CorrectedUpload } from '../../uploads/times/decide-time.ts';
import type { UploadTime } from '../../uploads/times/upload-time.ts';
import { describeTime, type SubmissionTime } from '../../uploads/times/wording.ts';

/** An upload with the decision about its time. */
export interface TimedUpload extends CorrectedUpload {
  readonly time: UploadTime;
}

/** An attempt at an exercise, with the time that its late penalty is based on. */
export interface DatedWork extends StoredWork {
  readonly time: SubmissionTime;
  /** The earlier attempt whose time counts, because it already had this code. */
  readonly unchangedSince?: number;
  /** Absent if the upload has no record. */
  readonly upload?: TimedUpload | undefined;
}

/**
 * Dates a student's attempts at one exercise, oldest first. They keep the times that they were graded
 * with, except where the teacher has corrected one since, or the code is older than its upload.
 */
export function dateWorks(
  works: readonly StoredWork[],
  learner: StoredLearner,
  uploads: readonly TimedUpload[],
  evidence: Evidence | undefined,
): DatedWork[] {
  const dated = works.map((work): DatedWork => {
    const upload = uploads.find(({ number }) => number === getAttemptNumber(work));
    const time =
      upload?.time.reason.kind === 'correction'
        ? describeTime(upload.time)
        : findSubmissionTime(work, learner, evidence);
    return { ...work, upload, time, submittedMs: time.ms };
  });
  return dated.reduce<DatedWork[]>(insertByTime, []).map((work) => {
    const first = findEarliestCopy(work, dated);
    if (first === work) return work;
    const { time, submittedMs, late } = first;
    return { ...work, time, submittedMs, late, unchangedSince: getAttemptNumber(first) };
  });
}

/** Teammates' times may only be known after their uploads were numbered, so compare them all. */
function findEarliestCopy(work: DatedWork, works: readonly DatedWork[]): DatedWork {
  const getOriginal = (one: DatedWork): number =>
    one.upload?.unchangedSince?.[one.exercise] ?? getAttemptNumber(one);
  return works
    .slice(0, works.indexOf(work) + 1)
    .filter((one) => getOriginal(one) === getOriginal(work))
    .reduce((earliest, one) => (isEarlier(one, earliest) ? one : earliest));
}

/** A corrected time can change which attempt is the last. The attempts keep their numbers. */
function insertByTime(older: readonly DatedWork[], work: DatedWork): DatedWork[] {
  const isCorrected = ({ upload }: DatedWork) => upload?.correctedMs !== undefined;
  const isPlacedByTime = ({ upload }: DatedWork) => upload?.origin === 'added';
  const index = older.findLastIndex((other) => {
    const pair = [other, work];
    const canSwap = pair.some(isPlacedByTime) ? pair.some(isCorrected) : pair.every(isCorrected);
    return !(canSwap && isEarlier(work, other));
  });
  return older.toSpliced(index + 1, 0, work);
}

function isEarlier({ time: a }: DatedWork, { time: b }: DatedWork): boolean {
  return a.ms !== null && b.ms !== null && a.ms < b.ms;
}
