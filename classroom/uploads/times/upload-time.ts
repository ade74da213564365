import type { Assignment, LateRule } from '../../inputs/assignment/assignment.ts';
import {
  computeLateness,
  type Extension,
  getExtendedDueMs,
  type Lateness,
} from '../../inputs/assignment/late-policy.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import type { LateMark } from './time-evidence.ts';

/** Why an upload has its time. */
export type TimeReason =
  | { readonly kind: 'correction' }
  /** From the roster, `class add` or an answer. */
  | { readonly kind: 'teacher'; readonly detail: string }
  | { readonly kind: 'platform' }
  | { readonly kind: 'hand-in' }
  /** A commit's time, or a file's in an archive or a folder. `isRemembered` if it has changed since. */
  | {
      readonly kind: 'commit' | 'archive' | 'files';
      readonly detail?: string | undefined;
      readonly isRemembered?: boolean;
    }
  /** The student's clock is ahead, so the download's time is the best estimate. */
  | { readonly kind: 'download' }
  /** These two have no time. A late mark costs the minimum penalty, and anything else is on time. */
  | { readonly kind: 'mark'; readonly mark: LateMark }
  | { readonly kind: 'unknown' };

/** A conflict in the evidence that only the teacher can resolve. `ms` is the time in question. */
export type TimeQuestion =
  | {
      readonly kind:
        | 'roster-is-newer'
        | 'roster-is-older'
        | 'roster-is-far-off'
        | 'roster-is-other-assignments'
        | 'clock-is-ahead'
        | 'absent-from-download'
        | 'packed-on-time'
        | 'incomplete-history';
      readonly ms: number;
    }
  | { readonly kind: 'packed-after-roster'; readonly ms: number; readonly packedMs: number }
  | { readonly kind: 'roster-contradicts-mark'; readonly ms: number; readonly isLate: boolean }
  | { readonly kind: 'deadline-moved'; readonly isLate: boolean }
  | { readonly kind: 'unreadable-history'; readonly problem: string }
  | { readonly kind: 'missing-versions' }
  | { readonly kind: 'late-name'; readonly name: string };

/** When an upload counts as submitted. If there's a question, the time is provisional. */
export interface UploadTime {
  /** Epoch ms, or null if unknown. */
  readonly ms: number | null;
  readonly reason: TimeReason;
  readonly question?: TimeQuestion | undefined;
}

/** The deadline and the late policy that apply to one student. */
export interface Deadline {
  readonly dueMs: number | null;
  readonly late: LateRule | null;
  readonly timeZone?: string | null;
  readonly extension: Extension | null;
  /** Which of the student's attempts counts. */
  readonly attempts?: Assignment['attempts'] | undefined;
}

export function getDeadline(
  { extension }: Pick<Deadline, 'extension'>,
  { dueMs, late, timeZone, attempts }: Omit<Deadline, 'extension'>,
): Deadline {
  return { dueMs, late, timeZone, extension, attempts };
}

/** Computes an attempt's lateness against the student's own deadline. */
export function getAttemptLateness(
  work: { readonly submittedMs?: number | null; readonly late?: boolean | null },
  learner: Pick<RosterLearner, 'submittedMs' | 'extension'>,
  { dueMs, late, timeZone = null }: Omit<Deadline, 'extension'>,
): Lateness {
  const submittedMs = work.submittedMs ?? learner.submittedMs;
  const due = getExtendedDueMs(dueMs, learner.extension, timeZone);
  if (submittedMs !== null) return computeLateness(submittedMs, due, late, timeZone);
  if (work.late !== true || learner.extension !== null || due === null) return noLateness;
  // The platform marked it late without saying how late. Apply the minimum penalty, and don't
  // invent a time.
  const { percentOff } = computeLateness(due + getMinPenalizedDelayMs(late), due, late, timeZone);
  return { lateMs: 0, percentOff };
}

const noLateness: Lateness = { lateMs: 0, percentOff: 0 };

function getMinPenalizedDelayMs(rule: LateRule | null): number {
  return (rule?.graceMinutes ?? 0) * 60_000 + 1;
}

/** Returns the late penalty in percent. Without a time, it depends on the late mark. */
export function getPenalty(
  ms: number | null | undefined,
  deadline: Deadline,
  late = false,
): number {
  const learner = { extension: deadline.extension, submittedMs: null };
  return getAttemptLateness({ submittedMs: ms, late }, learner, deadline).percentOff;
}

/** Returns whether a time comes from the teacher or the platform, rather than from the work. */
export function isTrusted({ reason: { kind } }: UploadTime): boolean {
  return kind === 'correction' || kind === 'teacher' || kind === 'platform';
}

/** Half a year, so that the same date in another year is always further from the deadline. */
const maxDistanceMs = 180 * 86_400_000;

/** Returns whether a typed time is close enough to a deadline not to be a mistake. */
export function isPlausible(ms: number, { dueMs, extension, timeZone }: Deadline): boolean {
  if (dueMs === null) return true;
  return (
    ms >= dueMs - maxDistanceMs &&
    ms <= getExtendedDueMs(dueMs, extension, timeZone)! + maxDistanceMs
  );
}
