import { ClassInputError } from './class-input-error.ts';
import { findDuration } from './duration.ts';
import { formatDateTime } from './format-date-time.ts';
import type { Extension } from './late-policy.ts';
import { createReject, type DateRules, parseDateTime } from './parse-date-time.ts';
import { readTypedDate } from './typed-date.ts';
import { endOfDayMs } from './written-date.ts';

const dayMs = 86_400_000;
/** A date this long after the deadline is about a year off, so its year is probably mistyped. */
const mistypedYearDays = 330;
/** A longer duration could end after the last date that JavaScript can represent. */
const maxDays = 90_000_000;
/** As a deadline, "5 Dec, midnight" is the end of that day, just like "5 Dec". */
const endOfDayWords = /\b(?:midnight|eod|end of(?: the)?(?: day)?)\b|(?<= )24:00$/i;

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
  if ('untilMs' in extension && extension.untilMs <= dueMs)
    throw new ClassInputError(
      `${text} is not after the deadline, which is ${formatDateTime(dueMs, rules)}.`,
      'Use a later date, or a duration such as 48h or 2d.',
    );
  return extension;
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
  if (duration?.isEntireText && !isTooLong(duration.length)) return duration.length;
  if (/^\+?\d{1,4}(?:[.,]\d+)?$/.test(text))
    throw reject(
      `which could mean ${text} days or ${text} hours`,
      `Add the unit, as in ${text}d or ${text}h.`,
    );
  const date = text.replace(endOfDayWords, '').trim();
  if (!readTypedDate(date, dueMs ?? 0))
    throw reject(
      `which isn't a valid extension. Use a value like 48h, 2d, "1 week", 2026-12-04 or "4 Dec 6pm"`,
    );
  const untilMs = parseDateTime(date, label, rules, endOfDayMs);
  const days = Math.round((untilMs - (dueMs ?? untilMs)) / dayMs);
  if (days < mistypedYearDays) return { untilMs };
  throw reject(
    `whose year looks mistyped: that's ${days} days after the deadline, ${formatDateTime(dueMs!, rules)}`,
    `Correct the year. If you do mean that long, write "${days} days".`,
  );
}

function isTooLong(length: Extension): boolean {
  return Object.values(length).some((amount) => amount > maxDays);
}
