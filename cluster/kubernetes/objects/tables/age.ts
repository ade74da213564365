import { parseTime } from 'course/kit';

const [second, minute, hour, day] = [1000, 60_000, 3_600_000, 86_400_000];

/**
 * A length of time in two or three digits, as people see it in tables: `90s`, `3m20s`, `5h7m`, `12d`.
 * Upstream: apimachinery pkg/util/duration/duration.go, HumanDuration.
 */
export function tellDuration(ms: number): string {
  // Clocks differ a little, so what lies just ahead counts as now.
  if (ms <= -2 * second) return '<invalid>';
  if (ms < 2 * minute) return `${count(Math.max(ms, 0), second)}s`;
  if (ms < 10 * minute) return tellTwo(ms, [minute, 'm'], [second, 's']);
  if (ms < 3 * hour) return `${count(ms, minute)}m`;
  if (ms < 8 * hour) return tellTwo(ms, [hour, 'h'], [minute, 'm']);
  if (ms < 2 * day) return `${count(ms, hour)}h`;
  if (ms < 8 * day) return tellTwo(ms, [day, 'd'], [hour, 'h']);
  if (ms < 730 * day) return `${count(ms, day)}d`;
  if (ms < 2920 * day) return tellTwo(ms, [365 * day, 'y'], [day, 'd']);
  return `${count(ms, 365 * day)}y`;
}

/** How long ago a time of an object was; `<unknown>` when it is missing. */
export function tellAge(time: string | undefined, now: number): string {
  return time ? tellDuration(now - parseTime(time)) : '<unknown>';
}

type Unit = readonly [ms: number, sign: string];

function tellTwo(ms: number, large: Unit, small: Unit): string {
  const rest = count(ms % large[0], small[0]);
  return `${count(ms, large[0])}${large[1]}${rest === 0 ? '' : `${rest}${small[1]}`}`;
}

function count(ms: number, unit: number): number {
  return Math.floor(ms / unit);
}
