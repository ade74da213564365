const day = 24 * 3_600_000;

const clocks = new Map<string, Intl.DateTimeFormat>();

/** Whether this names a time zone, such as Europe/Berlin. */
export function isTimeZone(name: string): boolean {
  try {
    clockOf(name);
    return true;
  } catch {
    return false;
  }
}

/**
 * Where the clocks are that people mean when a time names no zone, by the due time that they wrote: this computer's zone if it has
 * the same offset then, else just that offset, such as `+01:00`. Null where the due time is in UTC, which says nothing of the place.
 */
export function zoneOfDue(due: string): string | null {
  const [offset] = /[+-]\d\d:?\d\d$/.exec(due) ?? [];
  if (offset === undefined) return null;
  const ms = Date.parse(due);
  return wallOf(ms, ownZone()) - ms === offsetOf(offset) ? ownZone() : offset;
}

/** The time zone of this computer. */
export function ownZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/** What `+01:00` is in ms; null for the name of a zone. */
export function offsetOf(text: string): number | null {
  const [, sign, hours, minutes] = /^([+-])(\d\d):?(\d\d)$/.exec(text) ?? [];
  if (sign === undefined) return null;
  return Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/** The moment (ms) at which the clocks of a zone, or of an offset, show a time; `wallMs` is that time as if it were UTC. */
export function momentOf(wallMs: number, timeZone: string): number {
  const offset = offsetOf(timeZone);
  if (offset !== null) return wallMs - offset;
  const offsets = [wallMs - day, wallMs + day].map((ms) => wallOf(ms, timeZone) - ms);
  const moments = offsets.map((offset) => wallMs - offset);
  const shown = moments.filter((ms) => wallOf(ms, timeZone) === wallMs);
  // An hour that comes twice, or never, when the clocks change: the later moment, so that nobody is late by the change.
  return Math.max(...(shown.length > 0 ? shown : moments));
}

/** So many days later: at the same time of the clock where a zone is known, else 24 hours each. */
export function addDays(ms: number, days: number, timeZone: string | null): number {
  const whole = Math.floor(days);
  if (timeZone === null || whole === 0) return ms + days * day;
  return momentOf(wallOf(ms, timeZone) + whole * day, timeZone) + (days - whole) * day;
}

/** What the clocks of a zone show at a moment, as if it were UTC. */
function wallOf(ms: number, timeZone: string): number {
  const parts = clockOf(timeZone).formatToParts(ms);
  const [year, month, date, hour, minute, second] = [
    ...(['year', 'month', 'day', 'hour', 'minute', 'second'] as const),
  ].map((type) => Number(parts.find((part) => part.type === type)!.value));
  return Date.UTC(year!, month! - 1, date, hour, minute, second) + (((ms % 1000) + 1000) % 1000);
}

function clockOf(timeZone: string): Intl.DateTimeFormat {
  const numbers = { year: 'numeric', month: 'numeric', day: 'numeric' } as const;
  const time = { hour: 'numeric', minute: 'numeric', second: 'numeric' } as const;
  const clock =
    clocks.get(timeZone) ??
    new Intl.DateTimeFormat('en-US', { ...numbers, ...time, hourCycle: 'h23', timeZone });
  clocks.set(timeZone, clock);
  return clock;
}
