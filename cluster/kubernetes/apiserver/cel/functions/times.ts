import { spend } from '../budget.ts';
import { durationType, fail, int, isInt, Typed, timestampType } from '../values.ts';
import { forEach, type Library } from './overload.ts';

/** Nanoseconds; for a timestamp, since 1970. */
type Time = Typed<bigint>;

const [millisecond, second] = [1_000_000n, 1_000_000_000n];
const units: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1000n,
  µs: 1000n,
  ms: millisecond,
  s: second,
  m: 60n * second,
  h: 3600n * second,
};
/** The years 1 to 9999. */
const [earliest, latest] = [-62_135_596_800n * second, 253_402_300_800n * second];

const duration = (nanos: bigint): Time => new Typed(durationType, int(nanos));
const timestamp = (nanos: bigint): Time =>
  nanos >= earliest && nanos < latest
    ? new Typed(timestampType, nanos)
    : fail('timestamp overflow');

const durationParts = { getHours: 'h', getMinutes: 'm', getSeconds: 's', getMilliseconds: 'ms' };
const dateParts: Readonly<Record<string, (date: Date) => number>> = {
  getFullYear: (date) => date.getUTCFullYear(),
  getMonth: (date) => date.getUTCMonth(),
  getDate: (date) => date.getUTCDate(),
  getDayOfMonth: (date) => date.getUTCDate() - 1,
  getDayOfWeek: (date) => date.getUTCDay(),
  getDayOfYear: (date) => (date.getTime() - new Date(date).setUTCMonth(0, 1)) / 86_400_000,
  getHours: (date) => date.getUTCHours(),
  getMinutes: (date) => date.getUTCMinutes(),
  getSeconds: (date) => date.getUTCSeconds(),
  getMilliseconds: (date) => date.getUTCMilliseconds(),
};

/** Upstream: cel-spec doc/langdef.md, Date/Time Functions. */
export const timeFunctions: Library = {
  'duration(string) duration': readDuration,
  'timestamp(string) timestamp': readTimestamp,
  'timestamp(int) timestamp': (seconds: bigint) => timestamp(seconds * second),
  'int(duration) int': ({ value }: Time) => value,
  'int(timestamp) int': ({ value }: Time) => (value - fractionOf(value)) / second,
  'string(duration) string': tellTime,
  'string(timestamp) string': tellTime,
  '_+_(duration, duration) duration': (a: Time, b: Time) => duration(a.value + b.value),
  '_+_(timestamp, duration) timestamp': (a: Time, b: Time) => timestamp(a.value + b.value),
  '_+_(duration, timestamp) timestamp': (a: Time, b: Time) => timestamp(a.value + b.value),
  '_-_(duration, duration) duration': (a: Time, b: Time) => duration(a.value - b.value),
  '_-_(timestamp, duration) timestamp': (a: Time, b: Time) => timestamp(a.value - b.value),
  '_-_(timestamp, timestamp) duration': (a: Time, b: Time) => duration(a.value - b.value),
  ...forEach(Object.entries(durationParts), ([name, unit]) => ({
    [`.${name}(duration) int`]: ({ value }: Time) => value / units[unit]!,
  })),
  ...forEach(Object.entries(dateParts), ([name, read]) => ({
    [`.${name}(timestamp) int`]: (time: Time) => BigInt(read(toDate(time))),
    [`.${name}(timestamp, string) int`]: (time: Time, zone: string) =>
      BigInt(read(shift(toDate(time), zone))),
  })),
};

/** `1h30m`, as Go reads it. Throws Error. */
export function readDuration(text: string): Time {
  const refuse = () => fail(`type conversion error from 'string' to '${durationType}'`);
  const unsigned = text.replace(/^[+-]/, '');
  const parts = [...unsigned.matchAll(/(?=\.?\d)(\d{0,30})(?:\.(\d{0,30}))?(ns|us|µs|ms|s|m|h)/gy)];
  if (unsigned !== '0' && (!unsigned || parts.map(([all]) => all).join('') !== unsigned)) refuse();
  const nanos = parts.reduce(
    (sum, [, whole, fraction = '', unit]) =>
      sum + (BigInt(whole + fraction) * units[unit!]!) / 10n ** BigInt(fraction.length),
    0n,
  );
  return isInt(nanos) ? duration(text.startsWith('-') ? -nanos : nanos) : refuse();
}

/** RFC 3339. Throws Error. */
export function readTimestamp(text: string): Time {
  const [, day, time, fraction = '', zone] =
    /^(\d{4}-\d\d-\d\d)(T\d\d:\d\d:\d\d)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  const millis = Date.parse(`${day}${time}${zone}`);
  if (!day || Number.isNaN(millis) || !new Date(day).toISOString().startsWith(day))
    fail(`type conversion error from 'string' to '${timestampType}'`);
  return timestamp(BigInt(millis) * millisecond + BigInt(fraction.padEnd(9, '0').slice(0, 9)));
}

export function tellTime(time: Time): string {
  if (time.type === durationType) return `${Number(time.value) / 1e9}s`;
  const fraction = `.${String(fractionOf(time.value)).padStart(9, '0')}`.replace(/\.?0*$/, '');
  return `${toDate(time).toISOString().slice(0, 19)}${fraction}Z`;
}

function fractionOf(nanos: bigint): bigint {
  return (nanos - earliest) % second;
}

function toDate({ value }: Time): Date {
  return new Date(Number((value - (fractionOf(value) % millisecond)) / millisecond));
}

/** The date whose time in UTC is what clocks show in a zone: `Europe/Rome` or `+01:00`. */
function shift(date: Date, zone: string): Date {
  const offset = zone.includes(':') ? zone : findOffset(date, zone);
  const [, sign, hours = 0, minutes = 0] = /([+-]?)(\d+):(\d+)/.exec(offset) ?? [];
  const millis = (Number(hours) * 60 + Number(minutes)) * 60_000;
  return new Date(date.getTime() + (sign === '-' ? -millis : millis));
}

function findOffset(date: Date, timeZone: string): string {
  spend(200);
  try {
    return new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }).format(date);
  } catch {
    return fail(`unknown time zone ${timeZone}`);
  }
}
