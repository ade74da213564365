// Reads a value that is meant to be a date. `findDate` searches arbitrary text, so it can't take
// "5 may" or "25/12" for a date.
import { parseMonthName } from './month-names.ts';
import { isSameZone, isTimeZone } from './time-zone.ts';
import { findDate, type WrittenDate } from './written-date.ts';
import { offsetsByAbbreviation } from './zone-abbreviations.ts';

/** Informal spellings, each with a replacement that `findDate` understands. */
const spellings: readonly (readonly [RegExp, string])[] = [
  // Excel's 5-Dec-26 and 5-Dec
  [/^(\d\d?)[-/](\p{L}{3,})[-/](\d\d)(?![\d:])/u, '$1 $2 20$3'],
  [/^(\d\d?)[-/]?(\p{L}{3,})/u, '$1 $2'],
  [/^(\p{L}{3,})[-/]?(\d\d?)\b/u, '$1 $2'],
  [/(?<!\d\.? ?)(\d\d?)\. (\d\d?)\. (\d{4})/, '$1.$2.$3'],
  [/\b(?:12(?::00)? ?)?(?:noon|midday)\b/i, '12:00'],
  [/(?<=\d ?)([ap])\. ?m\b\.? ?/i, '$1m '],
  [/(?<=(?<![\d:])\d\d?)(?:ST|ND|RD|TH)\b/, ''],
  // JavaScript names the zone after its offset, and a quoted email names the sender after the time.
  [/(?<=GMT[+-]\d{4}) \((?:\p{Lu}\p{Ll}+[ -]?){2,}\)$/u, ''],
  [/(?<=^On .*:\d\d(?: [AP]M)?),?(?: \p{Lu}\p{Ll}[\p{L}'-]*)+(?: <\S+>)? wrote:$/u, ''],
  [/\(([A-Z]{3,4}|(?:UTC|GMT)[+-][\d:]+)\)/, '$1'],
  [/(?<=:\d\d(?: ?[ap]m)?) AoE\b/i, ' -12:00'],
];
const timeBeforeDate =
  /^(\D*)(\d\d?(?:(?:[:.]\d\d)* ?[AaPp][Mm]\b|(?::\d\d)+)(?: (?:[A-Z]{1,3}T|UTC)\b(?:[+-][\d:]+)?)?)(.*\d.*)$/;
const wordAfterTime = /(?<=(?::\d\d|\d ?[ap]m) )[a-z]{3,4}\b/i;
const zoneName = /\b[A-Z][a-z]+(?:\/[A-Z][\w+-]+)+/;
/** `25/12` and `5.12.`. Without its last dot, the second would be a number. */
const numbersWithoutYear = /^\D*\d\d?(?:\/\d\d?|\.\d\d?\.)(?=[ ,]|$)/;

/**
 * Reads a date, or returns null. One without a year gets the year nearest to `nearMs`. The result's
 * `zone` can also be a name, such as Europe/Berlin.
 */
export function readTypedDate(text: string, nearMs: number): WrittenDate | null {
  const namedZone = zoneName.exec(text)?.find(isTimeZone) ?? '';
  const respelled = respell(text.replace(namedZone, ''));
  const date = findWithTime(respelled, nearMs) ?? findNumbersWithoutYear(respelled, nearMs);
  if (!date || !namedZone) return date;
  const wallMs = date.days[0]! + (date.timeMs ?? 0);
  const offsets = offsetsByAbbreviation[date.zone]?.split(' ') ?? [date.zone];
  return !date.zone || offsets.some((offset) => isSameZone(offset, namedZone, wallMs))
    ? { ...date, zone: namedZone }
    : { ...date, unknownWords: [...date.unknownWords, namedZone] };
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
  const near = dates
    .map((date) => ({
      ...date,
      days: date.days.filter((ms) => Math.abs(ms - nearMs) <= halfYearMs),
    }))
    .filter(({ days }) => days.length > 0);
  // A weekday only fits one of the years.
  const understood = near.filter(({ unknownWords }) => unknownWords.length === 0);
  const best = understood.length > 0 ? understood : near;
  return best[0] ? { ...best[0], days: best.flatMap(({ days }) => days), hasYear: false } : null;
}
