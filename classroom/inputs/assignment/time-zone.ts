// This uses Intl, because Node builds that share the system's ICU, such as conda-forge's, have no
// Temporal. Temporal also rejects names such as `PST`, which assignments may use.

export const dayMs = 24 * 3_600_000;

const formatters = new Map<string, Intl.DateTimeFormat>();

/** Returns whether `name` is a valid time zone, such as Europe/Berlin. */
export function isTimeZone(name: string): boolean {
  try {
    getFormatter(name);
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the offset in a deadline, such as `+01:00`, as the class's time zone. Returns null
 * for a deadline in UTC, which says nothing about the location. `ms` and `wallMs` are the deadline's
 * epoch and wall-clock times.
 */
export function inferZoneFromDeadline(due: string, ms: number, wallMs: number): string | null {
  // The zone may also be written as `CET` or `GMT+8`.
  const offsetMs = wallMs - ms;
  return /[+-]\d\d:?\d\d$/.exec(due)?.[0] ?? (offsetMs ? formatOffset(offsetMs) : null);
}

/** Returns a zone's offset at a point in time, such as `+01:00`. */
export function getOffsetAt(ms: number, timeZone: string): string {
  return formatOffset(getOffsetMs(ms, timeZone));
}

function formatOffset(ms: number): string {
  return (ms < 0 ? '-' : '+') + new Date(Math.abs(ms)).toISOString().slice(11, 16);
}

/** Converts an offset such as `+01:00` to ms. Returns null for a zone name. */
export function parseOffsetMs(text: string): number | null {
  const [, sign, hours, minutes] = /^([+-])(\d\d):?(\d\d)$/.exec(text) ?? [];
  if (sign === undefined) return null;
  return Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/**
 * Converts a wall-clock time in a zone or offset to epoch ms. `wallMs` is the local time, encoded
 * as if it were UTC.
 */
export function wallClockToEpochMs(wallMs: number, timeZone: string): number {
  const offsets = [wallMs - dayMs, wallMs + dayMs].map((ms) => getOffsetMs(ms, timeZone));
  const candidates = offsets.map((offset) => wallMs - offset);
  const exactMatches = candidates.filter((ms) => ms + getOffsetMs(ms, timeZone) === wallMs);
  // A daylight saving change repeats or skips an hour. Pick the later instant, so that the change
  // makes no one late.
  return Math.max(...(exactMatches.length > 0 ? exactMatches : candidates));
}

/** Returns whether two zones have the same offset around a time. No zone only equals no zone. */
export function isSameZone(
  a: string | null | undefined,
  b: string | null | undefined,
  ms: number,
): boolean {
  return a && b ? wallClockToEpochMs(ms, a) === wallClockToEpochMs(ms, b) : !a && !b;
}

/** Adds calendar days, keeping the time of day. Without a time zone, each day is 24 hours. */
export function addDays(ms: number, days: number, timeZone: string | null): number {
  const wholeDays = Math.floor(days);
  if (timeZone === null || wholeDays === 0) return ms + days * dayMs;
  const wallMs = ms + getOffsetMs(ms, timeZone) + wholeDays * dayMs;
  return wallClockToEpochMs(wallMs, timeZone) + (days - wholeDays) * dayMs;
}

function getOffsetMs(ms: number, timeZone: string): number {
  const offset = parseOffsetMs(timeZone);
  if (offset !== null) return offset;
  // The text ends in `GMT+01:00`, or in just `GMT`.
  const [text = '+00:00'] = /[+-]\d\d:\d\d/.exec(getFormatter(timeZone).format(ms)) ?? [];
  return parseOffsetMs(text)!;
}

function getFormatter(timeZone: string): Intl.DateTimeFormat {
  const formatter =
    formatters.get(timeZone) ??
    new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  formatters.set(timeZone, formatter);
  return formatter;
}
