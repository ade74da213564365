import type { Assignment } from '../assignment/assignment.ts';
import { type FoundDuration, findDuration, findDurationUnit } from '../assignment/duration.ts';
import { isBlankValue, isYes } from '../assignment/roster-cells.ts';
import type { RosterNote } from '../assignment/roster-learner.ts';
import { mentions, parseLateMark } from '../assignment/vocabulary.ts';
import { findDate, type WrittenDate } from '../assignment/written-date.ts';
import { thresholds } from './thresholds.ts';

/** Something in the class's input that concerns one learner, and that no reader has used. */
export interface UnreadValue extends Content {
  /** What the teacher's answer refers to: a column, or a field in one kind of file. Classes store it, so it must not change. */
  readonly subject: string;
  /** The column or the kind of file. */
  readonly source: string;
  /**
   * A `list` is beside the submissions. A `receipt` is inside most submissions, so the platform added it. A `note` is the
   * learner's own.
   */
  readonly origin: 'roster' | 'list' | 'receipt' | 'note';
  /** The header, key or file name that says what the value is. */
  readonly label: string;
  readonly text: string;
  readonly learner: string;
  /** `keyOfAttempt` of the attempt that it's about; by default the last one. */
  readonly attempt?: string | undefined;
  readonly aside?: RosterNote['kind'];
  /** The text is about several learners, so no answer can tell which part is whose. */
  readonly isShared?: boolean;
  /** In a roster column: the other learners that the cell names, and those who have the same value. */
  readonly named?: readonly string[];
  readonly peers?: readonly string[];
  /** An answer has explained it. */
  readonly isSettled?: boolean;
}

/** What the parsers find in a value. A sentence can hold several of these. */
export interface Content {
  readonly date: WrittenDate | null;
  readonly isNearDeadline: boolean;
  readonly duration: FoundDuration | null;
  readonly isNumber: boolean;
  /** Whether it calls the work late or on time. */
  readonly late: boolean | undefined;
  readonly isSentence: boolean;
}

const dayMs = 86_400_000;
/** Bounds the time spent on a line of an untrusted file. */
const maxParsedLength = 300;

export function parseContent(label: string, value: string, { dueMs }: Assignment): Content {
  const text = isBlankValue(value) ? '' : value.slice(0, maxParsedLength);
  const found = /\d/.test(text) && dueMs !== null ? findDate(text, dueMs) : null;
  const nearDays = found?.days.filter(
    (ms) =>
      ms > dueMs! - thresholds.daysBeforeDeadline * dayMs &&
      ms < dueMs! + thresholds.daysAfterDeadline * dayMs,
  );
  // AM, CET and the like are part of a time.
  const words = text.replace(/GMT.*|\b[A-Z]{2,4}\b/g, '').match(/\p{L}{2,}/gu) ?? [];
  const isNearDeadline = Boolean(nearDays?.length);
  return {
    date: isNearDeadline ? { ...found!, days: nearDays! } : found,
    isNearDeadline,
    duration: isNearDeadline ? null : findDuration(text, findDurationUnit(label)),
    isNumber: /^\+?\d{1,7}(?:[.,]\d+)?$|^\d+:\d\d$/.test(text),
    late: parseLateMark(text) ?? ((isYes(text) && mentions(label, 'late')) || undefined),
    isSentence: words.length > thresholds.maxPhraseWords,
  };
}
