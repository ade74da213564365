import * as v from 'valibot';
import { quoteShellArg } from '../../../platform/index.ts';
import {
  type AssignmentTimeZones,
  formatDateTime,
} from '../../inputs/assignment/format-date-time.ts';
import { timeSources } from '../unpacking/sourced-time.ts';
import type { LateMark } from './time-evidence.ts';
import type { TimeQuestion, UploadTime } from './upload-time.ts';

export const SubmissionTimeSchema = v.object({
  /** Epoch ms, or null if unknown. */
  ms: v.nullable(v.number()),
  /** `mark` means that only a late mark or a file name says that the work is late. */
  source: v.exactOptional(v.picklist([...timeSources, 'teacher', 'mark'])),
  /** A description of the source. */
  detail: v.optional(v.string()),
});

/** The time that determines whether work is late, and its source if that's known. */
export type SubmissionTime = Readonly<v.InferOutput<typeof SubmissionTimeSchema>>;

const defaultDetails = {
  commit: 'the last commit',
  archive: 'the newest file in the archive',
  files: 'the newest file in the folder',
} as const;

/** Says where a time comes from, for the gradebook. */
export function describeTime({ ms, reason }: UploadTime): SubmissionTime {
  switch (reason.kind) {
    case 'correction':
      return { ms, source: 'teacher', detail: '`class attempt`' };
    case 'teacher':
      return { ms, source: 'teacher', detail: reason.detail };
    case 'platform':
      return { ms, source: 'platform', detail: "the platform's download" };
    case 'hand-in':
      return { ms, source: 'archive', detail: 'the time when `hand-in` packed it' };
    case 'commit':
    case 'archive':
    case 'files':
      return {
        ms,
        source: reason.kind,
        detail: reason.isRemembered
          ? 'an earlier grading of the same files'
          : (reason.detail ?? defaultDetails[reason.kind]),
      };
    case 'download':
      return { ms, source: 'archive', detail: "the download's time" };
    case 'mark':
      return reason.mark.isLate
        ? { ms, source: 'mark', detail: describeMark(reason.mark) }
        : { ms };
    case 'unknown':
      return { ms };
  }
}

function describeMark(mark: LateMark): string {
  if (mark.by === 'name') return `the name "${mark.name}"`;
  return `a late mark in ${mark.by === 'answer' ? mark.detail : 'the download'}`;
}

/** Explains why the course asks for a time. */
export function describeQuestion(question: TimeQuestion, zones: AssignmentTimeZones): string {
  const time = 'ms' in question ? formatDateTime(question.ms, zones) : '';
  const marked = 'isLate' in question && question.isLate ? 'is marked late' : "isn't marked late";
  switch (question.kind) {
    case 'roster-is-newer':
      return `The roster shows an upload on ${time}, which this download may not have.`;
    case 'roster-is-older':
      return `The roster's time, ${time}, belongs to an earlier upload, and the work has changed since.`;
    case 'roster-is-far-off':
      return `The roster says ${time}, which is so far from the deadline that it may be mistyped or for another week.`;
    case 'roster-is-other-assignments':
      return 'Their participant number differs from the one in the download, so the worksheet may be for another assignment.';
    case 'roster-contradicts-mark':
      return `The work ${marked}, but the roster says ${time}. That time may be for another week.`;
    case 'packed-after-roster':
      return `The roster says ${time}, but the work was packed on ${formatDateTime(question.packedMs, zones)}. Either the roster is out of date or the student's clock is wrong.`;
    case 'clock-is-ahead':
      return `The work is dated ${time}, after it was downloaded, so the student's clock is wrong.`;
    case 'absent-from-download':
      return `This work wasn't in the download of ${time} yet, and nothing shows when it arrived.`;
    case 'packed-on-time':
      return `The work is marked late, but it was packed in time, on ${time}.`;
    case 'deadline-moved':
      return `The work ${marked}, but the deadline has moved since.`;
    case 'late-name':
      return `The name "${question.name}" shows that the work was late, but not how late.`;
    case 'unreadable-history':
      return `Their git history can't be read: ${question.problem}.`;
    case 'missing-versions':
      return 'Their repository is a partial clone or damaged, so it lacks earlier versions of the work that may count.';
    case 'incomplete-history':
      return `Their git history is shallow, damaged or too long to search, so the work may be older than the commit of ${time}.`;
  }
}

/** Formats the command that sets an upload's time. Without a number, it's about the latest one. */
export function formatTimeCommand(learner = 'STUDENT', attempt?: number): string {
  return `\`class attempt ${quoteShellArg(learner)}${attempt ? ` ${attempt}` : ''} --submitted TIME --out FOLDER\``;
}
