import { UsageError } from '../../platform/index.ts';

const dayMs = 24 * 3_600_000;
const weekMs = 7 * dayMs;

/**
 * Lists the last day of each week of a term, such as `2027-01-17`, skipping weeks that contain one
 * of the `holidays`. These are calendar dates, so daylight saving time doesn't affect them. Throws
 * UsageError for a holiday outside the term.
 */
export function listDueDays(start: string, weeks: number, holidays: readonly string[]): string[] {
  const startMs = Date.parse(start);
  const holidayWeeks = holidays.map((day) => Math.floor((Date.parse(day) - startMs) / weekMs));
  const teachingWeeks = Array.from({ length: weeks + holidayWeeks.length }, (_, week) => week)
    .filter((week) => !holidayWeeks.includes(week))
    .slice(0, weeks);
  const days = teachingWeeks.map((week) => formatDay(startMs + (week + 1) * weekMs - dayMs));
  const outOfTermIndex = holidayWeeks.findIndex((week) => week < 0 || week > teachingWeeks.at(-1)!);
  if (outOfTermIndex < 0) return days;
  throw new UsageError(
    `--skip ${holidays[outOfTermIndex]} is outside the term, which runs from ${start} to ${days.at(-1)}.`,
    'Pass a date in the week that you want to skip.',
  );
}

function formatDay(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10);
}
