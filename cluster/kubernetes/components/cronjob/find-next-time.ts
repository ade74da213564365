import {
  type ScheduleField,
  scheduleFields,
} from '../../apiserver/defaults-and-validation/workloads/validate-schedule.ts';
import { toWallClock } from './time-zone.ts';

/** How far ahead to search. February 29 is the date that takes longest to recur. */
const searchLimitMs = 9 * 366 * 24 * 3_600_000;

/** No clock change shortens a day by more than this. */
const maxClockShiftMs = 3 * 3_600_000;

const descriptors: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

/**
 * Returns the next time after `after` at which a schedule is due, or undefined if it never is
 * (`0 0 31 2 *`). Times are milliseconds since the epoch, and the schedule is evaluated in
 * `timeZone` or else UTC. A time that a clock change skips never fires, and one that it repeats
 * fires twice.
 * Upstream: github.com/robfig/cron spec.go.
 */
export function findNextTime(
  schedule: string,
  after: number,
  timeZone?: string,
): number | undefined {
  const [, interval] = /^@every (\S+)$/.exec(schedule) ?? [];
  if (interval) return after + Math.max(1000, parseDurationMs(interval));
  const fields = (descriptors[schedule] ?? schedule).trim().split(/\s+/);
  const [minutes, hours, days, months, weekdays] = fields.map((field, i) =>
    parseField(field, scheduleFields[i]!),
  ) as [Set<number>, Set<number>, Set<number>, Set<number>, Set<number>];
  // If both day of month and day of week are restricted, matching either is enough.
  const needsBoth = /^[*?]/.test(fields[2]!) || /^[*?]/.test(fields[4]!);
  const dayMatches = (date: Date) => {
    const matches = [days.has(date.getUTCDate()), weekdays.has(date.getUTCDay())];
    const isMatch = needsBoth ? matches.every(Boolean) : matches.some(Boolean);
    return isMatch && months.has(date.getUTCMonth() + 1);
  };
  let time = (Math.floor(after / 60_000) + 1) * 60_000;
  while (time < after + searchLimitMs) {
    const date = toWallClock(time, timeZone);
    const msToNextHour = new Date(date).setUTCMinutes(60) - date.getTime();
    const msToMidnight = new Date(date).setUTCHours(24, 0) - date.getTime();
    if (!dayMatches(date)) time += Math.max(msToNextHour, msToMidnight - maxClockShiftMs);
    else if (!hours.has(date.getUTCHours())) time += msToNextHour;
    else if (!minutes.has(date.getUTCMinutes())) time += 60_000;
    else return time;
  }
  return undefined;
}

/** Expands a cron field such as `*`, `5`, `1-5`, `0-30/10` or `mon,fri` into its values. */
function parseField(field: string, [min, max, names = []]: ScheduleField): Set<number> {
  const parseValue = (word: string) => {
    const index = names.indexOf(word.toLowerCase());
    return index >= 0 ? index : Number(word);
  };
  const numbers = field.split(',').flatMap((part) => {
    const [range = '', step] = part.split('/');
    const isWildcard = range === '*' || range === '?';
    const [from = min, to = step ? max : from] = isWildcard
      ? [min, max]
      : range.split('-').map(parseValue);
    const all = Array.from({ length: to - from + 1 }, (_, i) => from + i);
    return all.filter((number) => (number - from) % Number(step ?? 1) === 0);
  });
  return new Set(numbers);
}

const msPerUnit: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000 };

function parseDurationMs(text: string): number {
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)([hms])/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * msPerUnit[unit!]!, 0);
}
