import { spend } from '../budget.ts';
import { durationType, fail, int, isInt, TypedValue, timestampType } from '../values.ts';
import { defineEach, type Library } from './overload.ts';

/** A duration in nanoseconds, or a timestamp in nanoseconds since the Unix epoch. */
type Time = TypedValue<bigint>;

const millisecond = 1_000_000n;
const second = 1_000_000_000n;
const units: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1000n,
  µs: 1000n,
  ms: millisecond,
  s: second,
  m: 60n * second,
  h: 3600n * second,
};
// Timestamps range from year 1 to year 9999.
const earliest = -62_135_596_800n * second;
const latest = 253_402_300_800n * second;

const duration = (nanos: bigint): Time => new TypedValue(durationType, int(nanos));
const timestamp = (nanos: bigint): Time =>
  nanos >= earliest && nanos < latest
    ? new TypedValue(timestampType, nanos)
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

/**
 * CEL's timestamp and duration functions, keyed by signature: `name(parameters) result`. In a name,
 * `_` stands for an operand, and a leading dot marks a method, whose receiver is the first
 * parameter.
 * Upstream: cel-spec doc/langdef.md, Date/Time Functions.
 */
export const timeFunctions: Library = {
  'duration(string) duration': parseDuration,
  'timestamp(string) timestamp': parseTimestamp,
  'timestamp(int) timestamp': (seconds: bigint) => timestamp(seconds * second),
  'int(duration) int': ({ value }: Time) => value,
  'int(timestamp) int': ({ value }: Time) => (value - fractionOf(value)) / second,
  'string(duration) string': formatTimeValue,
  'string(timestamp) string': formatTimeValue,
  '_+_(duration, duration) duration': (a: Time, b: Time) => duration(a.value + b.value),
  '_+_(timestamp, duration) timestamp': (a: Time, b: Time) => timestamp(a.value + b.value),
  '_+_(duration, timestamp) timestamp': (a: Time, b: Time) => timestamp(a.value + b.value),
  '_-_(duration, duration) duration': (a: Time, b: Time) => duration(a.value - b.value),
  '_-_(timestamp, duration) timestamp': (a: Time, b: Time) => timestamp(a.value - b.value),
  '_-_(timestamp, timestamp) duration': (a: Time, b: Time) => duration(a.value - b.value),
  ...defineEach(Object.entries(durationParts), ([name, unit]) => ({
    [`.${name}(duration) int`]: ({ value }: Time) => value / units[unit]!,
  })),
  ...defineEach(Object.entries(dateParts), ([name, getPart]) => ({
    [`.${name}(timestamp) int`]: (time: Time) => BigInt(getPart(toDate(time))),
    [`.${name}(timestamp, string) int`]: (time: Time, zone: string) =>
      BigInt(getPart(toZonedDate(toDate(time), zone))),
  })),
};

/** Parses a Go duration such as `1h30m`. Throws if it's invalid. */
export function parseDuration(text: string): Time {
  const failConversion = () => fail(`type conversion error from 'string' to '${durationType}'`);
  const unsigned = text.replace(/^[+-]/, '');
  const parts = [...unsigned.matchAll(/(?=\.?\d)(\d{0,30})(?:\.(\d{0,30}))?(ns|us|µs|ms|s|m|h)/gy)];
  if (unsigned !== '0' && (!unsigned || parts.map(([match]) => match).join('') !== unsigned))
    failConversion();
  const nanos = parts.reduce(
    (sum, [, whole, fraction = '', unit]) =>
      sum + (BigInt(whole + fraction) * units[unit!]!) / 10n ** BigInt(fraction.length),
    0n,
  );
  return isInt(nanos) ? duration(text.startsWith('-') ? -nanos : nanos) : failConversion();
}

/** Parses an RFC 3339 timestamp. Throws if it's invalid. */
export function parseTimestamp(text: string): Time {
  const [, day, time, fraction = '', zone] =
    /^(\d{4}-\d\d-\d\d)(T\d\d:\d\d:\d\d)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  const millis = Date.parse(`${day}${time}${zone}`);
  if (!day || Number.isNaN(millis) || !new Date(day).toISOString().startsWith(day))
    fail(`type conversion error from 'string' to '${timestampType}'`);
  return timestamp(BigInt(millis) * millisecond + BigInt(fraction.padEnd(9, '0').slice(0, 9)));
}

export function formatTimeValue(time: Time): string {
  if (time.type === durationType) return `${Number(time.value) / 1e9}s`;
  const fraction = `.${String(fractionOf(time.value)).padStart(9, '0')}`.replace(/\.?0*$/, '');
  return `${toDate(time).toISOString().slice(0, 19)}${fraction}Z`;
}

/**
 * Returns the nanoseconds within the second. Counting from `earliest` keeps it non-negative before
 * 1970.
 */
function fractionOf(nanos: bigint): bigint {
  return (nanos - earliest) % second;
}

function toDate({ value }: Time): Date {
  return new Date(Number((value - (fractionOf(value) % millisecond)) / millisecond));
}

/**
 * Returns a Date whose UTC fields show the local time in a zone, such as `Europe/Rome` or `+01:00`.
 */
function toZonedDate(date: Date, zone: string): Date {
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
