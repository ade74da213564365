// Parses the dates that a teacher types, in a command, a table or the marking page. The result
// never depends on today's date or on this computer's time zone.
import { ClassInputError } from '../common/class-input-error.ts';
import type { AssignmentTimeZones } from './format-date-time.ts';
import { isWeekdayName } from './month-names.ts';
import { dayMs, getOffsetAt, wallClockToEpochMs } from './time-zone.ts';
import { readTypedDate } from './typed-date.ts';
import type { WrittenDate } from './written-date.ts';
import { offsetsByAbbreviation } from './zone-abbreviations.ts';

/** The parts of an assignment that supply a date's year and time zone, if it leaves them out. */
export interface DateRules extends AssignmentTimeZones {
  readonly dueMs?: number | null;
}

type Reject = (reason: string, fix?: string) => ClassInputError;

const formatHint = 'Use a format like "2026-11-30 18:00" or "30 Nov 2026, 6pm".';

/**
 * Parses a date and time into epoch ms. `rules` can also be just a time zone. The time of day is
 * required unless there's a `defaultTimeMs`. Never guesses: invalid or ambiguous input, or a word
 * that it doesn't know, throws a ClassInputError whose message starts with `label`.
 */
export function parseDateTime(
  text: string,
  label: string,
  rules: DateRules | string | null = null,
  defaultTimeMs?: number,
): number {
  const context = typeof rules === 'string' ? { timeZone: rules } : (rules ?? {});
  const reject = createReject(text, label);
  const date = requireDate(text, context.dueMs ?? null, reject);
  const timeMs = date.timeMs ?? defaultTimeMs;
  if (timeMs === undefined) throw reject('which is not a date with a time of day');
  return toEpochMs(date.days[0]! + timeMs, date.zone, getLocalZone(context), reject);
}

/**
 * Parses a calendar day into the form `2027-01-11`. It needs a year, unless it's known to be near
 * `nearMs`. Throws ClassInputError.
 */
export function parseDay(text: string, label: string, nearMs: number | null = null): string {
  const reject = createReject(text, label, 'Use a format like 2027-01-11 or "11 Jan 2027".');
  const { days, timeMs } = requireDate(text, nearMs, reject);
  if (timeMs) throw reject('but it takes a date without a time of day');
  return new Date(days[0]!).toISOString().slice(0, 10);
}

/** Returns a function that creates the errors about one value. */
export function createReject(text: string, label: string, defaultFix = formatHint): Reject {
  return (reason, fix = defaultFix) =>
    new ClassInputError(`${label} is ${JSON.stringify(text)}, ${reason}.`, fix);
}

/** Creates the error about words that could change a time, such as "ET" or "evening". */
export function unknownWordsError(words: readonly string[], reject: Reject): ClassInputError {
  return reject(
    `and it's unclear what "${words.join(' ')}" means there`,
    `${formatHint} To name a time zone, add an offset such as -05:00 or a name such as America/New_York.`,
  );
}

function requireDate(text: string, nearMs: number | null, reject: Reject): WrittenDate {
  const date = readTypedDate(text, nearMs ?? 0);
  if (!date) throw reject('which is not a date');
  const { days, hasYear, unknownWords } = date;
  if (!hasYear && nearMs === null) throw reject('which has no year');
  if (days.length > 1)
    throw reject(
      `where the day and month are ambiguous: it could be ${days.map(formatDay).join(' or ')}`,
      "Write the month's name instead of its number.",
    );
  const otherDay = findOtherWeekday(date);
  if (otherDay !== undefined)
    throw reject(
      `whose weekday doesn't fit the date: it could be ${formatDay(days[0]!)} or ${formatDay(otherDay)}`,
      'Correct the weekday or the date.',
    );
  if (unknownWords.length > 0) throw unknownWordsError(unknownWords, reject);
  return date;
}

/** Returns the nearest day with the weekday that the text names, if that isn't the date's own. */
function findOtherWeekday({ days, unknownWords }: WrittenDate): number | undefined {
  // Other languages' abbreviations are often ordinary words, such as "per".
  const words = unknownWords.filter((word) => /^(?:mon|tue|wed|thu|fri|sat|sun|.{5})/i.test(word));
  return [-3, -2, -1, 1, 2, 3]
    .map((offset) => days[0]! + offset * dayMs)
    .find((day) => words.some((word) => isWeekdayName(word, day)));
}

function formatDay(ms: number): string {
  return new Date(ms).toUTCString().slice(0, 16).replace(/, 0?/, ' ');
}

/** Older versions stored the computer's zone as `clockZone`, so only the deadline's offset counts. */
function getLocalZone({ timeZone, clockZone, dueMs = null }: DateRules): string | null {
  if (timeZone) return timeZone;
  // Classes from older versions didn't store the deadline's offset.
  if (dueMs === null || clockZone === undefined) return null;
  return getOffsetAt(dueMs, clockZone ?? 'UTC');
}

function toEpochMs(wallMs: number, zone: string, localZone: string | null, reject: Reject): number {
  const zones = offsetsByAbbreviation[zone]?.split(' ') ?? (zone ? [zone] : []);
  if (zones.length === 1) return wallClockToEpochMs(wallMs, zones[0]!);
  const localMs = localZone === null ? null : wallClockToEpochMs(wallMs, localZone);
  const fix = 'Use a format like 2026-11-30T23:59:00+01:00';
  if (zones.length > 1 && !zones.some((offset) => wallClockToEpochMs(wallMs, offset) === localMs))
    throw reject(`whose time zone could be ${zones.join(' or ')}`, `${fix}.`);
  if (localMs !== null) return localMs;
  throw reject(
    'which has no time zone',
    `${fix}, or set "timeZone": "Europe/Berlin" in the assignment.`,
  );
}
