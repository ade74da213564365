import {
  findLateName,
  getTimestamp,
  isMarkedLate,
  isPackedAfter,
  otherWeekMs,
  type RosterTime,
  type TimeEvidence,
  zoneMarginMs,
} from './time-evidence.ts';
import type { UploadRecord } from './upload-record.ts';
import {
  type Deadline,
  getPenalty,
  isPlausible,
  isTrusted,
  type TimeQuestion,
  type UploadTime,
} from './upload-time.ts';

/** `correctedMs` is the time from `class attempt --submitted`. */
export type DatedUpload = Pick<UploadRecord, 'evidence' | 'origin'> & {
  readonly correctedMs?: number | undefined;
};

export type CorrectedUpload = UploadRecord & DatedUpload;

/**
 * Decides when an upload was submitted, from the most trusted evidence that it has. `newer` are the
 * student's later uploads. It only asks a question if the answer could change the grade.
 */
export function decideTime(
  upload: DatedUpload,
  deadline: Deadline,
  newer: readonly DatedUpload[] = [],
): UploadTime {
  const { evidence, correctedMs, origin } = upload;
  if (correctedMs !== undefined) return { ms: correctedMs, reason: { kind: 'correction' } };
  const own = findTrustedTime(evidence) ?? estimateTime(evidence, deadline);
  // Added work is placed among the uploads by its time, so they say nothing about each other.
  if (origin === 'added') return own;
  const later = newer.filter((one) => one.origin !== 'added');
  const time = limitByNewer(own, upload, later);
  // A platform only shows its latest upload, so the teacher can't resolve a conflict in older ones.
  const conflict = later.length === 0 ? findConflict(time, evidence, deadline) : undefined;
  const gap = findGap(time, evidence, deadline) ?? findUnreadHistory(time, evidence, deadline);
  return { ...time, question: conflict ?? gap };
}

/** Decides the time of each of a student's uploads, which must be ordered oldest first. */
export function decideTimes(uploads: readonly DatedUpload[], deadline: Deadline): UploadTime[] {
  return uploads.map((upload, index) => decideTime(upload, deadline, uploads.slice(index + 1)));
}

function findTrustedTime({ roster, stated, found }: TimeEvidence): UploadTime | undefined {
  const supplied = roster ?? stated;
  if (supplied) return { ms: supplied.ms, reason: { kind: 'teacher', detail: supplied.detail } };
  return found?.source === 'platform' ? { ms: found.ms, reason: { kind: 'platform' } } : undefined;
}

function estimateTime(evidence: TimeEvidence, deadline: Deadline): UploadTime {
  const time = readStudentClock(evidence, deadline);
  const { kind } = time.reason;
  const mark = evidence.marks?.at(-1);
  if (mark) {
    // The student's clock only counts if the mark agrees. A platform may not know of an extension.
    const marked =
      mark.isLate && !findLateName(evidence) ? { ...deadline, extension: null } : deadline;
    const agrees = time.ms !== null && mark.isLate === isLate(time.ms, marked);
    return agrees && kind !== 'files' ? time : { ms: null, reason: { kind: 'mark', mark } };
  }
  if (kind !== 'files' && kind !== 'archive') return time;
  // A file's time may only show when it was copied. That must neither cause a penalty, nor change
  // a grade that was already published.
  const { previousMs } = evidence;
  const mayBeCopy = kind === 'files' && isLate(time.ms, deadline);
  if (previousMs === time.ms) return time;
  if (previousMs !== undefined && (mayBeCopy || !isLate(previousMs, deadline)))
    return { ms: previousMs, reason: { kind, isRemembered: true } };
  return mayBeCopy ? unknown : time;
}

const unknown: UploadTime = { ms: null, reason: { kind: 'unknown' } };

/** Returns when the work was committed, packed or saved. */
function readStudentClock(evidence: TimeEvidence, deadline: Deadline): UploadTime {
  const { found, packedMs, handInMs, firstSeen } = evidence;
  if (!found && hasFastClock(evidence))
    return { ms: firstSeen!.downloadedMs!, reason: { kind: 'download' } };
  // A loose file's time proves nothing, but if what it builds on is already late, so is the work.
  const isBuiltOnLateWork = found?.source === 'files' && isLate(found.notBefore?.ms, deadline);
  const {
    ms = packedMs,
    source = 'archive',
    detail,
  } = (isBuiltOnLateWork ? found.notBefore : found) ?? {};
  if (ms === undefined) return unknown;
  const isHandIn = source === 'archive' && ms === handInMs;
  return { ms, reason: isHandIn ? { kind: 'hand-in' } : { kind: source, detail } };
}

/** An upload can't be later than the time that the teacher supplied for a newer one. */
function limitByNewer(
  time: UploadTime,
  { evidence, origin }: DatedUpload,
  newer: readonly DatedUpload[],
): UploadTime {
  const next = newer.find((one) => one.correctedMs !== undefined || one.evidence.roster);
  if (!next || (evidence.roster && next.correctedMs === undefined)) return time;
  const limit: UploadTime =
    next.correctedMs === undefined
      ? findTrustedTime(next.evidence)!
      : { ms: next.correctedMs, reason: { kind: 'correction' } };
  if (time.ms === null ? isMarkedLate(evidence) : time.ms > limit.ms!) return limit;
  if (isTrusted(time) || !next.evidence.roster) return time;
  // A roster's time covers all of a student's files, unless one was evidently submitted separately.
  const isSeparate = origin || isMarkedLate(evidence) === false || evidence.handInMs !== undefined;
  return isSeparate && !findLateName(evidence) ? time : limit;
}

/** Returns whether a time would cost more than the one that was chosen. */
type CostsMore = (ms: number | undefined) => boolean;

function findConflict(
  time: UploadTime,
  evidence: TimeEvidence,
  deadline: Deadline,
): TimeQuestion | undefined {
  const { roster, otherRoster } = evidence;
  if (otherRoster?.about === 'newer') return { kind: 'roster-is-newer', ms: otherRoster.ms };
  if (!deadline.late || deadline.dueMs === null) return undefined;
  const penalty = getPenalty(time.ms, deadline, isMarkedLate(evidence));
  const costsMore: CostsMore = (ms) => getPenalty(ms, deadline) > penalty;
  if (roster && !roster.isConfirmed) return questionRoster(roster, evidence, deadline, costsMore);
  if (isTrusted(time) || findLateName(evidence)) return undefined;
  return questionEstimate(time, evidence, deadline, costsMore);
}

function questionRoster(
  { ms, isWorksheet, hasOtherNumber }: RosterTime,
  evidence: TimeEvidence,
  deadline: Deadline,
  costsMore: CostsMore,
): TimeQuestion | undefined {
  const { found, packedMs, firstSeen } = evidence;
  const timestamp = getTimestamp(evidence);
  const late = isMarkedLate(evidence);
  // One roster often serves the whole term, so a time in it may be left over from another week.
  const mayBeLeftOver = !isWorksheet && firstSeen?.rosterMs === ms;
  const mayBeLater = late !== false && (timestamp === undefined || costsMore(timestamp));
  const isTooEarly = isWorksheet
    ? isPackedAfter(evidence, ms)
    : mayBeLeftOver && mayBeLater && isPackedAfter(evidence, ms + zoneMarginMs);
  if (isTooEarly && costsMore(packedMs) && !hasFastClock(evidence))
    return { kind: 'packed-after-roster', ms, packedMs: packedMs! };
  if (hasOtherNumber && packedMs === undefined && costsMore(firstSeen?.downloadedMs))
    return { kind: 'roster-is-other-assignments', ms };
  const isLastWeeks =
    mayBeLeftOver &&
    mayBeLater &&
    ms <= deadline.dueMs! - otherWeekMs &&
    costsMore(timestamp ?? packedMs ?? found?.ms ?? firstSeen?.downloadedMs);
  if (isLastWeeks || !isPlausible(ms, deadline)) return { kind: 'roster-is-far-off', ms };
  const contradictsMark = late
    ? ms <= deadline.dueMs! - zoneMarginMs
    : late === false && isLate(ms, deadline);
  return mayBeLeftOver && contradictsMark && firstSeen?.dueMs === deadline.dueMs
    ? { kind: 'roster-contradicts-mark', ms, isLate: late! }
    : undefined;
}

function questionEstimate(
  { ms, reason }: UploadTime,
  evidence: TimeEvidence,
  deadline: Deadline,
  costsMore: CostsMore,
): TimeQuestion | undefined {
  const { found, packedMs, handInMs, firstSeen, otherRoster } = evidence;
  const late = isMarkedLate(evidence);
  const latestMs = firstSeen?.downloadedMs ?? ms ?? found?.ms;
  const movedMs = deadline.dueMs! - (firstSeen?.dueMs ?? deadline.dueMs!);
  if (late === false)
    return movedMs < 0 && costsMore(packedMs ?? latestMs)
      ? { kind: 'deadline-moved', isLate: false }
      : undefined;
  if (hasFastClock(evidence) && getPenalty(ms, deadline, late) > 0)
    return { kind: 'clock-is-ahead', ms: packedMs! };
  if (costsMore(firstSeen?.absentMs))
    return { kind: 'absent-from-download', ms: firstSeen!.absentMs! };
  if (otherRoster) {
    const isBackdated = ms !== null && reason.kind !== 'files' && ms <= otherRoster.ms;
    if (isBackdated || (costsMore(latestMs) && !isLate(ms, deadline)) || costsMore(otherRoster.ms))
      return { kind: 'roster-is-older', ms: otherRoster.ms };
  }
  if (reason.kind !== 'mark' || (deadline.extension && !costsMore(latestMs))) return undefined;
  if (movedMs !== 0) return { kind: 'deadline-moved', isLate: true };
  return handInMs === undefined ? undefined : { kind: 'packed-on-time', ms: handInMs };
}

/** Asks about work that looks late, although the evidence can't say when it was submitted. */
function findGap(
  time: UploadTime,
  evidence: TimeEvidence,
  deadline: Deadline,
): TimeQuestion | undefined {
  if (!deadline.late || isTrusted(time)) return undefined;
  const name = findLateName(evidence);
  if (name !== undefined) return { kind: 'late-name', name };
  const { isUpperBound } = evidence.found?.notBefore ?? evidence.found ?? {};
  return time.reason.kind === 'commit' && isUpperBound && isLate(time.ms, deadline)
    ? { kind: 'incomplete-history', ms: time.ms! }
    : undefined;
}

/** Asks about a repository whose unread commits could change the penalty or the best attempt. */
function findUnreadHistory(
  time: UploadTime,
  evidence: TimeEvidence,
  deadline: Deadline,
): TimeQuestion | undefined {
  if (isTrusted(time) || isMarkedLate(evidence) === false) return undefined;
  const { historyProblem: problem, lacksVersions } = evidence;
  const isBest = deadline.attempts === 'best';
  if (problem && (isBest || deadline.late)) return { kind: 'unreadable-history', problem };
  // An earlier version may show that an exercise was already finished.
  return lacksVersions && (isBest || isLate(time.ms, deadline))
    ? { kind: 'missing-versions' }
    : undefined;
}

/** Returns whether an upload claims to have been packed after it was downloaded. */
function hasFastClock(evidence: TimeEvidence): boolean {
  return isPackedAfter(evidence, (evidence.firstSeen?.downloadedMs ?? Infinity) + zoneMarginMs);
}

function isLate(ms: number | null | undefined, deadline: Deadline): boolean {
  return getPenalty(ms, deadline) > 0;
}
