import {
  type FoundDuration,
  findDuration,
  findDurationUnit,
} from '../../inputs/assignment/duration.ts';
import { isBlankValue, isYes } from '../../inputs/assignment/roster-cells.ts';
import type { RosterNote } from '../../inputs/assignment/roster-learner.ts';
import { dayMs } from '../../inputs/assignment/time-zone.ts';
import { mentions, parseLateMark } from '../../inputs/assignment/vocabulary.ts';
import type { WrittenDate } from '../../inputs/assignment/written-date.ts';
import { isWholeDuration, readDate, type TimeContext } from './read-time.ts';
import { thresholds } from './thresholds.ts';

/**
 * A value in the class's input, such as a cell in an unknown roster column, that concerns one
 * student and that no parser consumed.
 */
export interface UnparsedValue extends ParsedContent {
  /** What the teacher's answer refers to: a column, or a field in one kind of file. Classes store it, so it must not change. */
  readonly subject: string;
  /** The column or the kind of file. */
  readonly source: string;
  /**
   * A `list` is a file next to the submissions. A `receipt` is inside most submissions, so the
   * platform must have added it. A `note` is the student's own.
   */
  readonly origin: 'roster' | 'list' | 'receipt' | 'note';
  /** The header, key or file name that says what the value is. */
  readonly label: string;
  readonly text: string;
  readonly learner: string;
  /** The `getAttemptKey` of the attempt that the value is about. Defaults to the last attempt. */
  readonly attempt?: string | undefined;
  readonly noteKind?: RosterNote['kind'];
  /**
   * Whether the text is about several students, so that no answer can tell which part applies to
   * whom.
   */
  readonly isShared?: boolean;
  /** For a roster cell, the other students that it names. `peers` are those with the same value. */
  readonly mentionedIds?: readonly string[];
  readonly peers?: readonly string[];
  /** Whether one of the teacher's answers has explained the value. */
  readonly isResolved?: boolean;
}

/** What the parsers found in a value. A sentence can contain several of these. */
export interface ParsedContent {
  readonly date: WrittenDate | null;
  readonly isNearDeadline: boolean;
  readonly duration: FoundDuration | null;
  /** True if other words could change that date or duration, as in "23:00 ET" or "2 days or so". */
  readonly hasUnknownWords: boolean;
  readonly isNumber: boolean;
  /** True if the value says "late", false if it says "on time". */
  readonly late: boolean | undefined;
  readonly isSentence: boolean;
}

/** Bounds the time spent on a line of an untrusted file. */
const maxParsedLength = 300;

export function parseContent(label: string, value: string, context: TimeContext): ParsedContent {
  const { dueMs } = context.assignment;
  const text = isBlankValue(value) ? '' : value.slice(0, maxParsedLength);
  const date = readDate(text, context);
  const nearDays = date?.days.filter(
    (ms) =>
      ms > dueMs! - thresholds.daysBeforeDeadline * dayMs &&
      ms < dueMs! + thresholds.daysAfterDeadline * dayMs,
  );
  // AM, CET and the like are part of a time, so they don't count as words.
  const words = text.replace(/GMT.*|\b[A-Z]{2,4}\b/g, '').match(/\p{L}{2,}/gu) ?? [];
  const isNearDeadline = Boolean(nearDays?.length);
  const duration = isNearDeadline ? null : findDuration(text, findDurationUnit(label));
  return {
    date: isNearDeadline ? { ...date!, days: nearDays! } : date,
    isNearDeadline,
    duration,
    hasUnknownWords: date
      ? date.unknownWords.length > 0
      : duration !== null && !isWholeDuration(text, duration, context),
    isNumber: /^\+?\d{1,7}(?:[.,]\d+)?$|^\d+:\d\d$/.test(text),
    late: parseLateMark(text) ?? ((isYes(text) && mentions(label, 'late')) || undefined),
    isSentence: words.length > thresholds.maxPhraseWords,
  };
}
