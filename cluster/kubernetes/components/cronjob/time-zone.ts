import { formatTime } from 'course/kit';

/** Formatters are cached because creating one is much slower than using it. */
const formatters = new Map<string, Intl.DateTimeFormat>();

/**
 * Returns a zone's UTC offset at the given time, such as `+05:30`. Throws RangeError for an unknown
 * zone.
 */
function getUtcOffset(time: number, timeZone: string): string {
  if (!formatters.has(timeZone))
    formatters.set(
      timeZone,
      new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }),
    );
  return /GMT([+-]\d\d:\d\d)/.exec(formatters.get(timeZone)!.format(time))?.[1] ?? '+00:00';
}

/**
 * Returns a Date whose UTC fields hold the wall-clock time in `timeZone`, which defaults to UTC.
 */
export function toWallClock(time: number, timeZone?: string): Date {
  if (!timeZone) return new Date(time);
  return new Date(time - Date.parse(`1970-01-01T00:00:00${getUtcOffset(time, timeZone)}`));
}

/** Formats a time with the zone's offset, such as `2026-07-01T02:30:00+02:00`. */
export function formatTimeInZone(time: number, timeZone?: string): string {
  const offset = timeZone ? getUtcOffset(time, timeZone).replace('+00:00', 'Z') : 'Z';
  return formatTime(toWallClock(time, timeZone).getTime()).replace('Z', offset);
}
