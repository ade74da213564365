import { parseTime } from 'course/kit';

const second = 1000;
const minute = 60_000;
const hour = 3_600_000;
const day = 86_400_000;

/**
 * Formats a duration compactly, as kubectl's tables do: `90s`, `3m20s`, `5h7m`, `12d`.
 * Upstream: apimachinery pkg/util/duration/duration.go, HumanDuration.
 */
export function formatHumanDuration(ms: number): string {
  // A slightly negative duration counts as zero, to allow for clock skew.
  if (ms <= -2 * second) return '<invalid>';
  if (ms < 2 * minute) return `${count(Math.max(ms, 0), second)}s`;
  if (ms < 10 * minute) return formatTwoUnits(ms, [minute, 'm'], [second, 's']);
  if (ms < 3 * hour) return `${count(ms, minute)}m`;
  if (ms < 8 * hour) return formatTwoUnits(ms, [hour, 'h'], [minute, 'm']);
  if (ms < 2 * day) return `${count(ms, hour)}h`;
  if (ms < 8 * day) return formatTwoUnits(ms, [day, 'd'], [hour, 'h']);
  if (ms < 730 * day) return `${count(ms, day)}d`;
  if (ms < 2920 * day) return formatTwoUnits(ms, [365 * day, 'y'], [day, 'd']);
  return `${count(ms, 365 * day)}y`;
}

/** Formats the time since a timestamp, or `<unknown>` if it's missing. */
export function formatAge(time: string | undefined, now: number): string {
  return time ? formatHumanDuration(now - parseTime(time)) : '<unknown>';
}

type Unit = readonly [ms: number, sign: string];

function formatTwoUnits(ms: number, large: Unit, small: Unit): string {
  const rest = count(ms % large[0], small[0]);
  return `${count(ms, large[0])}${large[1]}${rest === 0 ? '' : `${rest}${small[1]}`}`;
}

function count(ms: number, unit: number): number {
  return Math.floor(ms / unit);
}
