import { ClassInputError } from '../common/class-input-error.ts';
import { findDuration } from './duration.ts';
import { formatDateTime } from './format-date-time.ts';
import type { Extension } from './late-policy.ts';
import { listWeekdays } from './month-names.ts';
import {
  createReject,
  type DateRules,
  parseDateTime,
  unknownWordsError,
} from './parse-date-time.ts';
import { dayMs } from './time-zone.ts';
import { readTypedDate } from './typed-date.ts';
import { endOfDayMs } from './written-date.ts';

/** A date about a year after the deadline is probably mistyped. One in 2099 is meant that way. */
const mistypedYearDays = { min: 330, max: 400 };
/** A longer duration could end after the last date that JavaScript can represent. */
const maxDays = 90_000_000;
/** As a deadline, "5 Dec, midnight" is the end of that day, just like "5 Dec". */
const endOfDayWords =
  /\b(?:at |by )?(?:the )?(?:midnight|eod|end of(?: the)?(?: day)?)\b(?: on\b)?|(?<= )(?:at )?24:00$/i;

/**
 * Parses an extension that the teacher grants for one assignment. Throws ClassInputError if it's
 * invalid or ambiguous, or doesn't end after the deadline.
 */
export function parseExtension(text: string, rules: DateRules): Extension {
  const { dueMs = null } = rules;
  if (dueMs === null)
    throw new ClassInputError(
      'The assignment has no deadline, so an extension has no effect.',
      'Set "due" in the assignment, and run `class grade` again.',
    );
  const extension = parseDurationOrDate(text.trim(), 'The extension', rules);
  if (!('untilMs' in extension)) return extension;
  if (extension.untilMs <= dueMs)
    throw new ClassInputError(
      `${text} is not after the deadline, which is ${formatDateTime(dueMs, rules)}.`,
      'Use a later date, or a duration such as 48h or 2d.',
    );
  const days = Math.round((extension.untilMs - dueMs) / dayMs);
  if (days < mistypedYearDays.min || days > mistypedYearDays.max) return extension;
  throw createReject(text, 'The extension')(
    `whose year looks mistyped: that's ${days} days after the deadline, ${formatDateTime(dueMs, rules)}`,
    `Correct the year. If you do mean that long, write "${days} days".`,
  );
}

/** Throws ClassInputError if an extension is invalid whatever the deadline turns out to be. */
export function validateExtension(text: string): void {
  const date = readTypedDate(removeEndOfDay(text, 0), 0);
  // The deadline supplies the year, which a weekday depends on, and tells what "CST" means.
  if (date && (date.zone || (!date.hasYear && /\p{L}{3}/u.test(text)))) {
    const unknown = date.unknownWords.filter((word) => listWeekdays(word).length === 0);
    if (unknown.length > 0) throw unknownWordsError(unknown, createReject(text, 'The extension'));
    if (!date.hasYear || date.unknownWords.length === 0) return;
  }
  // Today only supplies the year for the error message.
  parseDurationOrDate(text.trim(), 'The extension', { dueMs: Date.now(), timeZone: 'UTC' });
}

/**
 * Parses an extension such as `1 week`, `Fri 4 Dec 5pm`, or `5 Dec` for the end of that day. It may
 * end before the deadline, because one roster can serve several weeks. Throws a ClassInputError
 * whose message starts with `label`.
 */
export function parseDurationOrDate(text: string, label: string, rules: DateRules): Extension {
  const { dueMs = null } = rules;
  const reject = createReject(text, label, 'A duration is added to the deadline.');
  const duration = findDuration(text);
  if (duration?.unknownWords.length === 0 && !isTooLong(duration.length)) return duration.length;
  if (/^\+?\d{1,4}(?:[.,]\d+)?$/.test(text))
    throw reject(
      `which could mean ${text} days or ${text} hours`,
      `Add the unit, as in ${text}d or ${text}h.`,
    );
  const date = removeEndOfDay(text, dueMs ?? 0);
  if (!readTypedDate(date, dueMs ?? 0))
    throw reject(
      `which isn't a valid extension. Use a value like 48h, 2d, "1 week", 2026-12-04 or "4 Dec 6pm"`,
    );
  return { untilMs: parseDateTime(date, label, rules, endOfDayMs) };
}

/** Next to a time of day, the words stay, because "12:00 midnight" must not turn into noon. */
function removeEndOfDay(text: string, nearMs: number): string {
  const date = text.replace(endOfDayWords, '').trim();
  return readTypedDate(date, nearMs)?.timeMs === null ? date : text;
}

function isTooLong(length: Extension): boolean {
  return Object.values(length).some((amount) => amount > maxDays);
}
