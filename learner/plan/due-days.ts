import { UsageError } from '../../platform/index.ts';
import type { Period } from './week.ts';

const dayMs = 24 * 3_600_000;

/** When a plan takes place. Dates look like `2027-01-17`. */
interface Calendar {
  readonly start: string;
  readonly period: Period;
  /** The weeks that contain these dates are skipped. A workshop skips only the days themselves. */
  readonly holidays: readonly string[];
}

/**
 * Lists the last day of each of `count` periods. These are calendar dates, so daylight saving time
 * doesn't affect them. Throws UsageError for a holiday outside the term.
 */
export function listDueDays(count: number, { start, period, holidays }: Calendar): string[] {
  const startMs = Date.parse(start);
  const periodMs = period === 'week' ? 7 * dayMs : dayMs;
  const skipped = holidays.map((day) => Math.floor((Date.parse(day) - startMs) / periodMs));
  const taught = Array.from({ length: count + skipped.length }, (_, index) => index)
    .filter((index) => !skipped.includes(index))
    .slice(0, count);
  const days = taught.map((index) => formatDay(startMs + (index + 1) * periodMs - dayMs));
  const outOfTermIndex = skipped.findIndex((index) => index < 0 || index > taught.at(-1)!);
  if (outOfTermIndex < 0) return days;
  throw new UsageError(
    `--skip ${holidays[outOfTermIndex]} is outside the term, which runs from ${start} to ${days.at(-1)}.`,
    period === 'week'
      ? 'Pass a date in the week that you want to skip.'
      : 'Pass a date in between.',
  );
}

function formatDay(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10);
}
