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

/** What is wrong with the times of a CronJob: `0 3 * * 1-5`, `@daily`. Upstream: github.com/robfig/cron parser.go. */
export function checkSchedule(field: string, schedule = ''): FieldError[] {
  if (schedule === '') return [requiredValue(field)];
  const times = schedule.replace(/^(CRON_)?TZ=\S*\s+/, '');
  const problems = [
    times.startsWith('@') ? findWordProblem(times) : findFieldProblem(times),
    schedule.includes('TZ') && 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
  ];
  return problems.flatMap((why) => (why ? [invalidValue(field, schedule, why)] : []));
}

function findWordProblem(schedule: string): string | undefined {
  if (/^@(yearly|annually|monthly|weekly|daily|midnight|hourly)$/.test(schedule)) return undefined;
  const [, pause] = /^@every (.*)$/.exec(schedule) ?? [];
  if (pause === undefined) return `unrecognized descriptor: ${schedule}`;
  if (/^[-+]?(0|((\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h))+)$/.test(pause)) return undefined;
  const [, unit] = /^[\d.]+([^\d.]*)/.exec(pause) ?? [];
  const known = unit ? `unknown unit "${unit}" in` : 'missing unit in';
  const why = unit === undefined ? 'invalid' : known;
  return `failed to parse duration ${schedule}: time: ${why} duration "${pause}"`;
}

function findFieldProblem(schedule: string): string | undefined {
  const words = schedule.match(/\S+/g) ?? [];
  if (words.length !== scheduleFields.length)
    return `expected exactly 5 fields, found ${words.length}: [${words.join(' ')}]`;
  return words
    .flatMap((word, i) => word.split(',').map((part) => findRangeProblem(part, scheduleFields[i]!)))
    .find(Boolean);
}

/** Of `1-5/2`, `mon`, `*`. */
function findRangeProblem(part: string, [least, most, words = []]: ScheduleField) {
  const [range = '', ...steps] = part.split('/');
  const ends = /^[*?]$/.test(range) ? [] : range.split('-');
  const named = (end: string) => (end ? words.indexOf(end.toLowerCase()) : -1);
  const unread = [...ends.filter((end) => named(end) < 0), ...steps].find(
    (each) => !/^\d+$/.test(each),
  );
  if (unread !== undefined)
    return `failed to parse int from ${unread}: strconv.Atoi: parsing "${unread}": invalid syntax`;
  const [first = least, last = steps.length > 0 ? most : first] = ends.map((end) =>
    named(end) < 0 ? Number(end) : named(end),
  );
  const rules: readonly [isBroken: boolean, why: string][] = [
    [ends.length > 2, 'too many hyphens'],
    [steps.length > 1, 'too many slashes'],
    [first < least, `beginning of range (${first}) below minimum (${least})`],
    [last > most, `end of range (${last}) above maximum (${most})`],
    [first > last, `beginning of range (${first}) beyond end of range (${last})`],
    [Number(steps[0]) === 0, 'step of range should be a positive number'],
  ];
  const broken = rules.find(([isBroken]) => isBroken);
  return broken && `${broken[1]}: ${part}`;
}

/** What is wrong with a name such as `Europe/Berlin`. Upstream: upstream validateTimeZone. */
export function checkTimeZone(field: string, zone: string | undefined): FieldError[] {
  if (zone === undefined || isTimeZone(zone)) return [];
  const special = new Map([
    ['', 'timeZone must be nil or non-empty string'],
    [
      'Local',
      'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones',
    ],
  ]);
  return [invalidValue(field, zone, special.get(zone) ?? `unknown time zone ${zone}`)];
}

/** The only names of three letters in IANA's list. */
const shortZones = 'CET EET EST GMT HST MET MST PRC ROC ROK UCT UTC WET'.split(' ');

/** `Intl` also takes offsets, names in small letters, and more short names, such as `PST`. */
function isTimeZone(timeZone: string): boolean {
  if (timeZone.length === 3) return shortZones.includes(timeZone);
  try {
    new Intl.DateTimeFormat('en', { timeZone });
    return timeZone.split('/').every((part) => /^[A-Z]/.test(part));
  } catch {
    return false;
  }
}
