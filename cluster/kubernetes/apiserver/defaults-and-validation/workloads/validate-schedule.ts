import type { FieldError } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';

const names = {
  months: ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  days: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'],
};

/** Which numbers a field of a schedule can have. */
export type ScheduleField = readonly [least: number, most: number, names?: readonly string[]];

/** Minute, hour, day, month, day of the week: least, most, and names for numbers. */
export const scheduleFields: readonly ScheduleField[] = [
  [0, 59],
  [0, 23],
  [1, 31],
  [1, 12, ['', ...names.months]],
  [0, 6, names.days],
];

/** What is wrong with the times of a CronJob: `0 3 * * 1-5`, `@daily`. Settled by github.com/robfig/cron parser.go. */
export function checkSchedule(field: string, schedule = ''): FieldError[] {
  if (schedule === '') return [requiredValue(field)];
  if (/^@(yearly|annually|monthly|weekly|daily|midnight|hourly|every \S+)$/.test(schedule))
    return [];
  const words = schedule.trim().split(/\s+/);
  if (words.length !== scheduleFields.length) {
    const why = `expected exactly 5 fields, found ${words.length}: [${words.join(' ')}]`;
    return [invalidValue(field, schedule, why)];
  }
  const wrong = words.find(
    (word, i) => !word.split(',').every((part) => isTime(part, scheduleFields[i]!)),
  );
  return wrong === undefined ? [] : [invalidValue(field, schedule, `failed to parse ${wrong}`)];
}

function isTime(part: string, [least, most, words = []]: ScheduleField): boolean {
  const [, range = '', , step] = /^([^/]+)(\/(\d+))?$/.exec(part) ?? [];
  if (range === '' || step === '0') return false;
  if (range === '*' || range === '?') return true;
  const ends = range.split('-').map((end) => {
    const named = words.indexOf(end.toLowerCase());
    return named >= 0 && end !== '' ? named : /^\d+$/.test(end) ? Number(end) : Number.NaN;
  });
  return ends.length <= 2 && ends.every((end, i) => end >= (ends[i - 1] ?? least) && end <= most);
}
