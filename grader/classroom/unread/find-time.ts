import type { Assignment } from '../assignment/assignment.ts';
import { ownZone } from '../assignment/time-zone.ts';
import { readWrittenDate } from '../assignment/written-date.ts';
import { readMoment } from '../intake/downloads/read-moment.ts';
import type { Value } from './statement.ts';

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000];

/** Other ways to write a time, each with the way that `readWrittenDate` knows. */
const spellings: readonly (readonly [RegExp, string])[] = [
  // 2026-12-15-10-00-00, 20261215_1000
  [
    /(?<!\d)(20\d\d)[-_.]?(\d\d)[-_.]?(\d\d)[T\s_-]{0,3}(\d\d)[-_:.h]?(\d\d)(?:[-_:.]?(\d\d)(?:[.,]?\d+)?)?(?!\d)/,
    '$1-$2-$3 $4:$5:$6',
  ],
  [/(?<!\d)(20\d\d)_?(\d\d)_?(\d\d)(?!\d)/, '$1-$2-$3'],
  // Tue Dec 15 10:00:00 CET 2026
  [/(\p{L}{3} +\d\d?) (\d\d:\d\d\S*)( [A-Z]+)? (20\d\d)/u, '$1 $4 $2$3'],
  // 15-Dec-2026, 15/Dec/2026:10:00, December 15th
  [/(\d\d?)[-/](\p{L}{3})[-/](20\d\d):?/u, '$1 $2 $3 '],
  [/(?<=\d)(?:st|nd|rd|th)\b/, ''],
];
const zoneAtEnd =
  /\d:\d\d(?::[\d.]*)?(?: ?[AP]M)? ?((?:GMT|UTC)?[+-]\d\d(?::?\d\d)?(?!\d)|(?![AP]M)[A-Z]{1,4}\b)/;
const epoch = /(?<![\d.])(\d{10})(?:\d{3}|\.\d+)?(?!\d)/;

/** A time anywhere in a text. Only one near the deadline counts: others are birthdays, or numbers that look like times. */
export function findMoment(raw: string, { dueMs, clockZone = null }: Assignment): Value | null {
  if (dueMs === null || !/\d/.test(raw)) return null;
  const isNear = (ms: number) => Math.abs(ms - dueMs) < 120 * day;
  const seconds = Number(epoch.exec(raw)?.[1]);
  if (isNear(seconds * 1000)) return { is: 'moment', ms: seconds * 1000, exact: true };
  const text = spellings.reduce((sofar, [pattern, form]) => sofar.replace(pattern, form), raw);
  const read = (one: string) => {
    const wall = readWrittenDate(one);
    if (typeof wall !== 'number') return [];
    const zone = zoneAtEnd.exec(one)?.[1] ?? '';
    const moment = readMoment(`${new Date(wall).toISOString().slice(0, 19)} ${zone}`, {
      timeZone: clockZone ?? ownZone(),
    })!;
    return isNear(moment.ms) ? [moment] : [];
  };
  const withYear = text.replace(
    /(?:\p{L}{3,} +\d\d?|\d\d?\.? \p{L}{3,})(?=,? (?:at )?\d\d?:\d\d)/u,
    `$& ${new Date(dueMs).getUTCFullYear()}`,
  );
  const orders = ['$1.$3.', '$3.$1.'].map((order) =>
    text.replace(/(?<![\d-])(\d\d?)([-/])(\d\d?)\2(?=\d\d)/, order),
  );
  const texts = [...new Set([...orders, withYear])];
  const timed = texts.flatMap(read);
  const found = timed.length > 0 ? timed : texts.flatMap((one) => read(`${one} 12:00`));
  const [nearest] = found.toSorted((a, b) => Math.abs(a.ms - dueMs) - Math.abs(b.ms - dueMs));
  const exact = new Set(timed.map(({ ms }) => ms)).size === 1 && !nearest!.zone;
  return nearest ? { is: 'moment', ms: nearest.ms, exact } : null;
}

const units = [
  [day, 'd|days?|tage?n?|jours?|dias?|天'],
  [hour, 'h|hrs?|hours?|stunden?|heures?|horas?|小时'],
  [minute, 'm|mins?|minutes?|minuten|分钟'],
  [1000, 's|secs?|seconds?|sekunden'],
] as const;

/** `2 days 3 hours`, `26:10:00`, or a number whose unit is in `label`. Without a label that speaks of time, only days count. */
export function findDuration(value: string, label: string | null): number | null {
  const text = value.replace(',', '.');
  const [, hours, minutes] = /^(\d+):(\d\d)(?::\d\d)?$/.exec(text) ?? [];
  if (hours && label !== null) return Number(hours) * hour + Number(minutes) * minute;
  const amounts = units.map(([ms, names]) => {
    const isNamed = new RegExp(`(?<!\\p{L})(?=\\p{L}{2})(?:${names})(?!\\p{L})`, 'u');
    const [, amount = /^\d+(?:\.\d+)?$/.test(text) && isNamed.test(label ?? '') ? text : 0] =
      new RegExp(`(?<![\\p{L}\\d])(\\d+(?:\\.\\d+)?) ?(?:${names})(?!\\p{L})`, 'u').exec(text) ??
      [];
    return Number(amount) * ms;
  });
  const isTelling = label !== null || (amounts[0]! > 0 && value.length < 20);
  return (isTelling && amounts.reduce((sum, ms) => sum + ms)) || null;
}
