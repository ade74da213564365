// Reads a value that is meant to be a date. `findDate` searches arbitrary text, so it can't take
// "5 may" or "25/12" for a date, and it skips the words around one. Here those words matter.
import { isWeekdayName, parseMonthName } from './month-names.ts';
import { isTimeZone, parseOffsetMs } from './time-zone.ts';
import { findDate, type WrittenDate } from './written-date.ts';
import { offsetsByAbbreviation } from './zone-abbreviations.ts';

/** A date that someone typed. Its `zone` can also be a name, such as Europe/Berlin. */
export interface TypedDate extends WrittenDate {
  /** The words that aren't part of the date, including a weekday that doesn't fit it. */
  readonly unknownWords: readonly string[];
}

/** Informal spellings, each with a replacement that `findDate` understands. */
const spellings: readonly (readonly [RegExp, string])[] = [
  // Excel's 5-Dec-26 and 5-Dec
  [/^(\d\d?)[-/](\p{L}{3,})[-/](\d\d)(?![\d:])/u, '$1 $2 20$3'],
  [/^(\d\d?)[-/]?(\p{L}{3,})/u, '$1 $2'],
  [/^(\p{L}{3,})[-/]?(\d\d?)\b/u, '$1 $2'],
  [/(?<!\d\.? ?)(\d\d?)\. (\d\d?)\. (\d{4})/, '$1.$2.$3'],
  [/\b(?:12(?::00)? ?)?(?:noon|midday)\b/i, '12:00'],
  [/(?<=\d ?)([ap])\. ?m\b\.? ?/i, '$1m '],
  [/(?<=\d)(?:ST|ND|RD|TH)\b/, ''],
  [/\(([A-Z]{3,4}|(?:UTC|GMT)[+-][\d:]+)\)/, '$1'],
  [/(?<=:\d\d(?: ?[ap]m)?) AoE\b/i, ' -12:00'],
];
const timeBeforeDate =
  /^(\D*)(\d\d?(?:(?:[:.]\d\d)* ?[AaPp][Mm]\b|(?::\d\d)+)(?: (?:[A-Z]{1,3}T|UTC)\b(?:[+-][\d:]+)?)?)(.*\d.*)$/;
const wordAfterTime = /(?<=(?::\d\d|\d ?[ap]m) )[a-z]{3,4}\b/i;
const zoneName = /\b[A-Z][a-z]+(?:\/[A-Z][\w+-]+)+/;
/** `25/12` and `5.12.`. Without its last dot, the second would be a number. */
const numbersWithoutYear = /^\D*\d\d?(?:\/\d\d?|\.\d\d?\.)(?=[ ,]|$)/;
const fillerWord =
  /^(?:at|on|the|of|by|to|until|till?|through|due|date|sent|[ap]m|t|h|bis|um|uhr|le|à|日|号)$/i;

/** Reads a date, or returns null. One without a year gets the year nearest to `nearMs`. */
export function readTypedDate(text: string, nearMs: number): TypedDate | null {
  const namedZone = zoneName.exec(text)?.find(isTimeZone) ?? '';
  const respelled = respell(text.replace(namedZone, ''));
  const date = findWithTime(respelled, nearMs) ?? findNumbersWithoutYear(respelled, nearMs);
  if (!date) return null;
  const isKnownZone = parseOffsetMs(date.zone) !== null || date.zone in offsetsByAbbreviation;
  const rest = `${date.rest} ${isKnownZone ? '' : date.zone}`;
  const words = (rest.match(/[\p{L}\d]+/gu) ?? []).filter((word) => !fillerWord.test(word));
  const namedDays = date.days.filter((day) => words.some((word) => isWeekdayName(word, day)));
  return {
    ...date,
    days: namedDays.length > 0 ? namedDays : date.days,
    zone: isKnownZone ? date.zone : namedZone,
    unknownWords: words.filter((word) => !namedDays.some((day) => isWeekdayName(word, day))),
  };
}

function respell(text: string): string {
  const plain = text.normalize('NFKC').replace(/\s+/g, ' ').trim();
  return spellings
    .reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), plain)
    .replace(wordAfterTime, (word) =>
      word.toUpperCase() in offsetsByAbbreviation ? word.toUpperCase() : word,
    )
    .replace(/(?<!\p{L})\p{Ll}{3,}/gu, (word) =>
      parseMonthName(word) ? word.toUpperCase() : word,
    );
}

/** Prefers the plainest reading that includes a time of day. */
function findWithTime(text: string, nearMs: number): WrittenDate | null {
  const date = findDate(text);
  if (date && date.timeMs !== null) return date;
  return findDate(text.replace(timeBeforeDate, '$1 $3 $2'), nearMs);
}

function findNumbersWithoutYear(text: string, nearMs: number): WrittenDate | null {
  const halfYearMs = 183 * 86_400_000;
  const years = [-halfYearMs, halfYearMs].map((ms) => new Date(nearMs + ms).getUTCFullYear());
  const dates = [...new Set(years)].flatMap((year) => {
    const addYear = (start: string) => `${start}${start.endsWith('.') ? '' : '/'}${year}`;
    return findDate(text.replace(numbersWithoutYear, addYear)) ?? [];
  });
  const days = dates
    .flatMap(({ days }) => days)
    .filter((ms) => Math.abs(ms - nearMs) <= halfYearMs);
  return days.length > 0 ? { ...dates[0]!, days, hasYear: false } : null;
}
