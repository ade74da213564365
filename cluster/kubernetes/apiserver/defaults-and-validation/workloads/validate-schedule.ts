import type { FieldError } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';

const names = {
  months: ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  days: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'],
};

/** The allowed range of one field in a cron schedule, and optional names for its values. */
export type ScheduleField = readonly [min: number, max: number, names?: readonly string[]];

/** The five cron fields: minute, hour, day of month, month and day of week. */
export const scheduleFields: readonly ScheduleField[] = [
  [0, 59],
  [0, 23],
  [1, 31],
  [1, 12, ['', ...names.months]],
  [0, 6, names.days],
];

/**
 * Validates a CronJob schedule such as `0 3 * * 1-5` or `@daily`. Upstream: github.com/robfig/cron
 * parser.go.
 */
export function validateSchedule(field: string, schedule = ''): FieldError[] {
  if (schedule === '') return [requiredValue(field)];
  const expression = schedule.replace(/^(CRON_)?TZ=\S*\s+/, '');
  const problems = [
    expression.startsWith('@') ? findDescriptorError(expression) : findFieldError(expression),
    schedule.includes('TZ') && 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
  ];
  return problems.flatMap((message) => (message ? [invalidValue(field, schedule, message)] : []));
}

function findDescriptorError(schedule: string): string | undefined {
  if (/^@(yearly|annually|monthly|weekly|daily|midnight|hourly)$/.test(schedule)) return undefined;
  const [, interval] = /^@every (.*)$/.exec(schedule) ?? [];
  if (interval === undefined) return `unrecognized descriptor: ${schedule}`;
  if (/^[-+]?(0|((\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h))+)$/.test(interval)) return undefined;
  const [, unit] = /^[\d.]+([^\d.]*)/.exec(interval) ?? [];
  const unitProblem = unit ? `unknown unit "${unit}" in` : 'missing unit in';
  const message = unit === undefined ? 'invalid' : unitProblem;
  return `failed to parse duration ${schedule}: time: ${message} duration "${interval}"`;
}

function findFieldError(schedule: string): string | undefined {
  const fields = schedule.match(/\S+/g) ?? [];
  if (fields.length !== scheduleFields.length)
    return `expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`;
  return fields
    .flatMap((field, i) => field.split(',').map((part) => findRangeError(part, scheduleFields[i]!)))
    .find(Boolean);
}

/** Returns the error message for an invalid range. Valid ones look like `1-5/2`, `mon` or `*`. */
function findRangeError(part: string, [min, max, valueNames = []]: ScheduleField) {
  const [range = '', ...steps] = part.split('/');
  const bounds = /^[*?]$/.test(range) ? [] : range.split('-');
  const indexOfName = (bound: string) => (bound ? valueNames.indexOf(bound.toLowerCase()) : -1);
  const unparsable = [...bounds.filter((bound) => indexOfName(bound) < 0), ...steps].find(
    (each) => !/^\d+$/.test(each),
  );
  if (unparsable !== undefined)
    return `failed to parse int from ${unparsable}: strconv.Atoi: parsing "${unparsable}": invalid syntax`;
  const [first = min, last = steps.length > 0 ? max : first] = bounds.map((bound) =>
    indexOfName(bound) < 0 ? Number(bound) : indexOfName(bound),
  );
  const rules: readonly [isViolated: boolean, message: string][] = [
    [bounds.length > 2, 'too many hyphens'],
    [steps.length > 1, 'too many slashes'],
    [first < min, `beginning of range (${first}) below minimum (${min})`],
    [last > max, `end of range (${last}) above maximum (${max})`],
    [first > last, `beginning of range (${first}) beyond end of range (${last})`],
    [Number(steps[0]) === 0, 'step of range should be a positive number'],
  ];
  const violated = rules.find(([isViolated]) => isViolated);
  return violated && `${violated[1]}: ${part}`;
}

/** Validates a time zone name such as `Europe/Berlin`. Upstream: validateTimeZone. */
export function validateTimeZone(field: string, zone: string | undefined): FieldError[] {
  if (zone === undefined || isTimeZone(zone)) return [];
  const specialMessages = new Map([
    ['', 'timeZone must be nil or non-empty string'],
    [
      'Local',
      'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones',
    ],
  ]);
  return [invalidValue(field, zone, specialMessages.get(zone) ?? `unknown time zone ${zone}`)];
}

/** The only three-letter names in the IANA database. */
const shortZones = 'CET EET EST GMT HST MET MST PRC ROC ROK UCT UTC WET'.split(' ');

/**
 * Checks for an IANA name. `Intl` alone isn't enough, because it also accepts offsets, lowercase
 * names and other abbreviations such as `PST`.
 */
function isTimeZone(timeZone: string): boolean {
  if (timeZone.length === 3) return shortZones.includes(timeZone);
  try {
    new Intl.DateTimeFormat('en', { timeZone });
    return timeZone.split('/').every((part) => /^[A-Z]/.test(part));
  } catch {
    return false;
  }
}
