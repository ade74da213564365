import {
  type ScheduleField,
  scheduleFields,
} from '../../apiserver/defaults-and-validation/workloads/validate-schedule.ts';
import { readWallClock } from './time-zone.ts';

/** The 29th of February is the day that takes longest to come again. */
const farthestMs = 9 * 366 * 24 * 3_600_000;

/** No change of the clocks makes a day shorter by more than this. */
const longestGapMs = 3 * 3_600_000;

const abbreviations: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

/**
 * When a schedule is due next after a moment, by the clocks of a zone or else in UTC; undefined if never (`0 0 31 2 *`). Moments are
 * milliseconds since 1970. A time that the clocks skip does not come, and one that they show twice comes twice.
 * Upstream: github.com/robfig/cron spec.go.
 */
export function findNextTime(
  schedule: string,
  after: number,
  timeZone?: string,
): number | undefined {
  const [, pause] = /^@every (\S+)$/.exec(schedule) ?? [];
  if (pause) return after + Math.max(1000, readDuration(pause));
  const words = (abbreviations[schedule] ?? schedule).trim().split(/\s+/);
  const [minutes, hours, days, months, weekdays] = words.map((word, i) =>
    readNumbers(word, scheduleFields[i]!),
  ) as [Set<number>, Set<number>, Set<number>, Set<number>, Set<number>];
  // If days of the month and of the week are both named, one of them is enough.
  const needsBoth = /^[*?]/.test(words[2]!) || /^[*?]/.test(words[4]!);
  const isDay = (date: Date) => {
    const fits = [days.has(date.getUTCDate()), weekdays.has(date.getUTCDay())];
    const isRight = needsBoth ? fits.every(Boolean) : fits.some(Boolean);
    return isRight && months.has(date.getUTCMonth() + 1);
  };
  let time = (Math.floor(after / 60_000) + 1) * 60_000;
  while (time < after + farthestMs) {
    const date = readWallClock(time, timeZone);
    const toHour = new Date(date).setUTCMinutes(60) - date.getTime();
    const toMidnight = new Date(date).setUTCHours(24, 0) - date.getTime();
    if (!isDay(date)) time += Math.max(toHour, toMidnight - longestGapMs);
    else if (!hours.has(date.getUTCHours())) time += toHour;
    else if (!minutes.has(date.getUTCMinutes())) time += 60_000;
    else return time;
  }
  return undefined;
}

/** The numbers that a field means: `*`, `5`, `1-5`, `0-30/10`, `mon,fri`. */
function readNumbers(field: string, [least, most, names = []]: ScheduleField): Set<number> {
  const numberOf = (word: string) => {
    const named = names.indexOf(word.toLowerCase());
    return named >= 0 ? named : Number(word);
  };
  const numbers = field.split(',').flatMap((part) => {
    const [range = '', step] = part.split('/');
    const isFree = range === '*' || range === '?';
    const [from = least, to = step ? most : from] = isFree
      ? [least, most]
      : range.split('-').map(numberOf);
    const all = Array.from({ length: to - from + 1 }, (_, i) => from + i);
    return all.filter((number) => (number - from) % Number(step ?? 1) === 0);
  });
  return new Set(numbers);
}

const units: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000 };

function readDuration(text: string): number {
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)([hms])/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * units[unit!]!, 0);
}
