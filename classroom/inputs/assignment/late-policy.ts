import * as v from 'valibot';
import type { Assignment, LateRule } from './assignment.ts';
import { addDays, dayMs } from './time-zone.ts';

export const ExtensionSchema = v.union([
  v.object({ hours: v.number() }),
  v.object({ days: v.number() }),
  v.object({ untilMs: v.number() }),
]);

/** A student's deadline extension. `days` are calendar days, which can have 23 or 25 hours. */
export type Extension = Readonly<v.InferOutput<typeof ExtensionSchema>>;

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

/** How late a submission is, and the resulting penalty. */
export interface Lateness {
  /** The time past the student's own deadline. 0 if on time or within the grace period. */
  readonly lateMs: number;
  /** The percentage deducted, from 0 to 100. */
  readonly percentOff: number;
}

/**
 * Returns a student's deadline after their extension, or null if there is no deadline. Uses
 * calendar days if the time zone is known.
 */
export function getExtendedDueMs(
  dueMs: number | null,
  extension: Extension | null,
  timeZone: string | null = null,
): number | null {
  if (dueMs === null || extension === null) return dueMs;
  if ('untilMs' in extension) return Math.max(dueMs, extension.untilMs);
  if ('days' in extension) return addDays(dueMs, extension.days, timeZone);
  return dueMs + extension.hours * hourMs;
}

/** Returns how many days an extension adds to the deadline, to six significant digits. */
export function getExtensionDays(
  extension: Extension | null,
  { dueMs, timeZone }: Pick<Assignment, 'dueMs' | 'timeZone'>,
): number {
  if (dueMs === null || extension === null) return 0;
  const round = (days: number) => Number(days.toPrecision(6));
  if ('days' in extension) return round(extension.days);
  if ('hours' in extension) return round(extension.hours / 24);
  const days = Math.round((extension.untilMs - dueMs) / dayMs);
  // A date lasts until 23:59:59, which should be whole days after a deadline at 23:59.
  const minutes = Math.trunc((extension.untilMs - addDays(dueMs, days, timeZone)) / minuteMs);
  return Math.max(0, round(days + (minutes * minuteMs) / dayMs));
}

/**
 * Applies the late policy. Past the grace period, each day or partial day after the deadline is
 * penalized. After the closing day, the penalty is 100%.
 */
export function computeLateness(
  submittedMs: number,
  dueMs: number | null,
  rule: LateRule | null,
  timeZone: string | null = null,
): Lateness {
  if (dueMs === null || submittedMs <= dueMs) return { lateMs: 0, percentOff: 0 };
  const lateMs = submittedMs - dueMs;
  if (rule === null) return { lateMs, percentOff: 0 };
  if (lateMs <= rule.graceMinutes * minuteMs) return { lateMs: 0, percentOff: 0 };
  const { closesAfterDays, atMostPercent, percentPerDay } = rule;
  if (closesAfterDays !== undefined && submittedMs > addDays(dueMs, closesAfterDays, timeZone))
    return { lateMs, percentOff: 100 };
  const days = countDaysLate(submittedMs, dueMs, timeZone);
  return { lateMs, percentOff: Math.min(atMostPercent, days * percentPerDay) };
}

function countDaysLate(submittedMs: number, dueMs: number, timeZone: string | null): number {
  // A calendar day can have 23 or 25 hours, so start one below the 24-hour estimate and count up.
  let days = Math.max(1, Math.ceil((submittedMs - dueMs) / dayMs) - 1);
  while (submittedMs > addDays(dueMs, days, timeZone)) days += 1;
  return days;
}
