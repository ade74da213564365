import { UsageError } from '../../platform/index.ts';

const dayMs = 24 * 3_600_000;
const weekMs = 7 * dayMs;

/**
 * The last day of each week of a term, such as `2027-01-17`. A week with one of the `holidays` is left out. These are days of
 * the calendar, so summer time cannot move them. Throws UsageError.
 */
export function listDueDays(start: string, weeks: number, holidays: readonly string[]): string[] {
  const startMs = parseDay(start, '--start');
  const free = holidays.map((day) => Math.floor((parseDay(day, '--skip') - startMs) / weekMs));
  const taught = Array.from({ length: weeks + free.length }, (_, week) => week)
    .filter((week) => !free.includes(week))
    .slice(0, weeks);
  const days = taught.map((week) => formatDay(startMs + (week + 1) * weekMs - dayMs));
  const outside = free.findIndex((week) => week < 0 || week > taught.at(-1)!);
  if (outside < 0) return days;
  throw new UsageError(
    `--skip ${holidays[outside]} is outside the term, which runs from ${start} to ${days.at(-1)}.`,
    'Pass a date in the week that you want to skip.',
  );
}

function parseDay(text: string, flag: string): number {
  const ms = Date.parse(`${text}T00:00Z`);
  if (!Number.isNaN(ms) && formatDay(ms) === text) return ms;
  throw new UsageError(
    `${flag} is ${JSON.stringify(text)}, which is not a date.`,
    'Use the format YYYY-MM-DD, such as 2027-01-11.',
  );
}

function formatDay(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10);
}
