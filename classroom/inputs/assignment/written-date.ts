import { isWeekdayName, parseMonthName } from './month-names.ts';
import { offsetsByAbbreviation } from './zone-abbreviations.ts';

/** A date as written, before any time zone is applied. */
export interface WrittenDate {
  /**
   * The date's midnight in ms, as if in UTC. Has two candidates if the day and month are ambiguous.
   */
  readonly days: readonly number[];
  /** The time since midnight, or null if the text has no time of day. */
  readonly timeMs: number | null;
  /** An offset such as `+01:00`, a known abbreviation such as `CET`, or empty. */
  readonly zone: string;
  readonly hasYear: boolean;
  /**
   * The words and symbols that aren't part of the date, including a weekday that doesn't fit it. Any
   * of them could change the time, so a date that has some must not be used.
   */
  readonly unknownWords: readonly string[];
}

/** 23:59:59, as an offset from midnight. */
export const endOfDayMs = 86_400_000 - 1000;

/** `1 December 2026`, `1 de diciembre de 2026`, `01-Dec-2026`; `Dec 1st, 2026`; `2026. december 1.` */
const withMonthName = [
  /(?<day>\d{1,2})(?:\.|st|nd|rd|th)?[ /-](?:de |of )?(?<month>\p{L}+)\.?,?[ /-](?:de )?(?<year>\d{4})/gu,
  /(?<month>\p{L}+)\.? (?<day>\d{1,2})(?:st|nd|rd|th)?,? (?<year>\d{4})/gu,
  /(?<year>\d{4})\.? (?<month>\p{L}+) (?<day>\d{1,2})/gu,
];
/**
 * `23 Dec`, `Dec 23rd`, `12月23日`. Requiring a capital keeps "9 out of 10" from matching October in
 * Portuguese.
 */
const withoutYear = [
  /(?<![\d:])(?<day>\d{1,2})(?:\.|st|nd|rd|th)? (?:of )?(?<month>\p{Lu}\p{L}+)/gu,
  /(?<month>\p{Lu}\p{L}+)\.? (?<day>\d{1,2})(?:st|nd|rd|th)?(?![\d:])/gu,
  /(?<month>\d{1,2})月(?<day>\d{1,2})[日号]?/gu,
];
/** `2026-12-01`, `2026年12月1日`, `2026. 12. 1.` */
const yearFirst = /(\d{4})[-/.年] ?(\d{1,2})[-/.月] ?(\d{1,2})[日号]?/;
/** `01.12.2026`, `1/12/2026`, `12/1/26` */
const yearLast = /(\d{1,2})([-/.])(\d{1,2})\2(\d{4}|\d\d)(?!\d)/;

/**
 * Machine-written formats, each with a replacement that normalizes it: `2026-12-15-10-00-00`,
 * `20261215`, `Dec 15 10:00:00 CET 2026`.
 */
const compactFormats: readonly (readonly [RegExp, string])[] = [
  [
    /(?<!\d)(20\d\d)[-_.]?(\d\d)[-_.]?(\d\d)[T _-]{0,3}(\d\d)[-_.h]?(\d\d)(?:[-_.]?(\d\d)(?:[.,]?\d+)?)?(?![\d:])/,
    '$1-$2-$3 $4:$5:$6',
  ],
  [/(?<!\d)(20\d\d)_?(\d\d)_?(\d\d)(?!\d)/, '$1-$2-$3'],
  [/(\p{L}{3} \d\d?) (\d\d:\d\d\S*)( [A-Z]+)? (20\d\d)/u, '$1 $4 $2$3'],
];
const unixTime = /(?<![\d.])(1\d{9})(?:\d{3}|\.\d+)?(?!\d)/;

/** `8:00`, `08h00`, `8.00`, `23:17:05.123`, `5pm`. Brightspace writes `1117` right after the date. */
const timeOfDay =
  /(?<!\d)(?<hour>\d{1,2})(?:(?:[:h.]|(?<=^\W{0,3}\d{1,2}))(?<minute>\d\d)(?:[:.](?<second>\d\d(?:\.\d{1,3})?)\d{0,6})?(?!\d)|(?= ?(?:[ap]\.?m|uhr)\b))/i;
/** AM or PM, which only counts right next to the time. */
const halfDayBefore = /(?:午前|上午|오전|\bAM|(?<pm>午後|下午|오후|\bPM)) ?$/;
const halfDayAfter = /^:? ?(?:a\.? ?m\b|π\.?μ|(?<pm>p\.? ?m\b|μ\.?μ))\.?/i;
/** The zone after a time of day: `+01:00`, ` -0800 PST`, ` GMT+8`, `Z`, ` Uhr MEZ`. */
const zoneAfterTime = new RegExp(
  `^:?(?: Uhr)? ?(?:(?:UTC|GMT)?(?<sign>[+-])(?<hours>0?\\d|1[0-4])(?::?(?<minutes>[0-5]\\d))?(?!\\d) ?)?(?:(?<abbreviation>${Object.keys(offsetsByAbbreviation).join('|')})(?!\\p{L}))?`,
  'u',
);
/** Words that lead up to a date or a time. At the end, `AT` is more likely a zone. */
const leadingWords =
  /(?<![\p{L}\d])(?:at|on|the|of|by|to|until|till?|through|due|date|sent|t|den|bis(?: zum)?|um|om|le|à|às|el|a las?|alle(?: ore)?|klo?|kell|feira|la|ob?|u|v|в|о|στις|pukul)(?![\p{L}\d])|^ ?am(?= )/giu;
/** "O'clock" and "year" in other languages. */
const unitWords = /(?<![\p{L}\d])(?:h|uhr|uur|г|р)(?![\p{L}\d])/giu;
/** After a time, a short word such as `p` or `PET` is more likely about it than a foreign weekday. */
const timeSuffix = /^(?!mon|tue|wed|thu|fri|sat|sun)[a-z]{1,3}$/i;
/** A word, a number, or any symbol other than the punctuation in a date. */
const token = /[\p{L}\p{M}\d]+|[^\s,.;:()[\]"'/@_、。–—-]/gu;

/**
 * Finds a date anywhere in a string, in the formats used by people, spreadsheets and learning
 * platforms. With `nearMs`, it also accepts Unix times, compact digits and dates without a year.
 * Ids can look like those, so the caller must check that the result is close to `nearMs`.
 */
export function findDate(text: string, nearMs?: number): WrittenDate | null {
  let normalized = text.normalize('NFKC').replace(/\s+/g, ' ');
  if (nearMs !== undefined) {
    normalized = normalized.replace(unixTime, (_, seconds) =>
      new Date(seconds * 1000).toISOString(),
    );
    for (const [pattern, replacement] of compactFormats)
      normalized = normalized.replace(pattern, replacement);
  }
  const foundDay =
    findDayWithMonthName(normalized, withMonthName) ??
    findNumericDay(normalized) ??
    (nearMs === undefined ? null : findDayWithMonthName(normalized, withoutYear, nearMs));
  if (!foundDay) return null;
  const { days, match } = foundDay;
  const time = parseTime(normalized.slice(match.index + match[0].length));
  if (!time) return null;
  const { timeMs, zone, before, after } = time;
  const words = listWords([normalized.slice(0, match.index), before], after);
  const hasYear = !match.groups || 'year' in match.groups;
  const doubtful =
    timeMs === null ? [] : listWords([], after).filter((one) => timeSuffix.test(one));
  return { timeMs, zone, hasYear, ...matchWeekday(days, words, doubtful) };
}

/**
 * Parses a wall-clock date and time into ms, as if in UTC. Returns null if it's incomplete or
 * ambiguous, or if the text has anything else, even a zone.
 */
export function parseWallClock(text: string): number | null {
  const date = findDate(text);
  if (date?.timeMs == null || date.zone || date.unknownWords.length > 0) return null;
  return date.days.length === 1 ? date.days[0]! + date.timeMs : null;
}

/** Lists the words in the text before and after the parsed parts, without the filler words. */
function listWords(before: readonly string[], after: string): string[] {
  const leading = before.join(' ').replace(leadingWords, ' ');
  return `${leading} ${after}`.replace(unitWords, ' ').match(token) ?? [];
}

/**
 * A weekday can settle which number is the month. One that fits no candidate stays unknown, and so
 * do the `doubtful` words.
 */
function matchWeekday(
  candidates: readonly number[],
  words: readonly string[],
  doubtful: readonly string[],
): Pick<WrittenDate, 'days' | 'unknownWords'> {
  const names = (word: string, day: number) => !doubtful.includes(word) && isWeekdayName(word, day);
  const named = candidates.filter((day) => words.some((word) => names(word, day)));
  return {
    days: named.length > 0 ? named : candidates,
    unknownWords: words.filter((word) => !named.some((day) => names(word, day))),
  };
}

interface FoundDay {
  readonly days: number[];
  readonly match: RegExpExecArray;
}

function findDayWithMonthName(
  text: string,
  patterns: readonly RegExp[],
  nearMs = 0,
): FoundDay | null {
  const nearYear = new Date(nearMs).getUTCFullYear();
  for (const match of patterns.flatMap((pattern) => [...text.matchAll(pattern)])) {
    const { day, month, year } = match.groups!;
    const years = year ? [Number(year)] : [nearYear - 1, nearYear, nearYear + 1];
    const [nearest] = years
      .flatMap((candidateYear) =>
        toDay(candidateYear, Number(month) || (parseMonthName(month!) ?? 0), Number(day)),
      )
      .sort((a, b) => Math.abs(a - nearMs) - Math.abs(b - nearMs));
    if (nearest !== undefined) return { days: [nearest], match };
  }
  return null;
}

function findNumericDay(text: string): FoundDay | null {
  const match = yearFirst.exec(text) ?? yearLast.exec(text);
  if (!match) return null;
  const [a = 0, b = 0, c = 0] = match[0].match(/\d+/g)!.map(Number);
  const year = c < 100 ? 2000 + c : c;
  // With dots as separators, the day comes first in every country.
  const monthFirst = match[2] === '.' || a === b ? [] : toDay(year, a, b);
  const days = match[1]!.length === 4 ? toDay(a, b, c) : [...toDay(year, b, a), ...monthFirst];
  return days.length > 0 ? { days, match } : null;
}

/**
 * Returns the date's midnight as a one-element array, or an empty array if the date doesn't exist.
 */
function toDay(year: number, month: number, day: number): number[] {
  const ms = Date.UTC(year, month - 1, day);
  return new Date(ms).getUTCMonth() === month - 1 && day > 0 ? [ms] : [];
}

/** A time of day, with the text that is left on either side. */
interface FoundTime extends Pick<WrittenDate, 'timeMs' | 'zone'> {
  readonly before: string;
  readonly after: string;
}

/** Returns null for an invalid time, such as 25:00 or 13:00 AM. */
function parseTime(text: string): FoundTime | null {
  const match = timeOfDay.exec(text);
  if (!match) {
    const [after = ''] = /\p{L}+\W*$/u.exec(text) ?? [];
    return { timeMs: null, zone: '', before: text.slice(0, text.length - after.length), after };
  }
  const { hour, minute = 0, second = 0 } = match.groups!;
  const before = text.slice(0, match.index);
  const after = text.slice(match.index + match[0].length);
  const prefix = halfDayBefore.exec(before);
  const suffix = prefix ? null : halfDayAfter.exec(after);
  const hours = toHours(Number(hour), prefix ?? suffix);
  if (hours === null || Number(minute) > 59 || Number(second) > 60) return null;
  return {
    timeMs: (hours * 60 + Number(minute)) * 60_000 + Math.round(Number(second) * 1000),
    before: before.slice(0, prefix?.index),
    ...parseZone(after.slice(suffix?.[0].length)),
  };
}

function toHours(hour: number, halfDay: RegExpExecArray | null): number | null {
  const isPm = halfDay?.groups?.pm !== undefined;
  if (hour > (halfDay && !isPm ? 12 : 23)) return null;
  return halfDay ? (hour % 12) + (isPm ? 12 : 0) : hour;
}

function parseZone(text: string): Pick<FoundTime, 'zone' | 'after'> {
  const match = zoneAfterTime.exec(text)!;
  const { sign, hours, minutes = '00', abbreviation = '' } = match.groups!;
  const after = text.slice(match[0].length);
  if (!sign) return { zone: abbreviation, after };
  const zone = `${sign}${hours!.padStart(2, '0')}:${minutes}`;
  const isSameZone = offsetsByAbbreviation[abbreviation]?.includes(zone);
  return { zone, after: isSameZone ? after : `${abbreviation} ${after}` };
}
