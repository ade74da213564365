import type { LateRule } from './assignment.ts';
import { addDays } from './time-zone.ts';

/** A day is one of the calendar: it can have 23 or 25 hours. */
export type Extension =
  | { readonly hours: number }
  | { readonly days: number }
  | { readonly untilMs: number };

const minute = 60_000;
const hour = 60 * minute;
const day = 24 * hour;

/** How late a submission is and what that costs. */
export interface Lateness {
  /** Time after the learner's own due time, ms; 0 when in time, the grace counted as in time. */
  readonly lateMs: number;
  /** Percent of the points that are taken off, 0 to 100. */
  readonly percentOff: number;
}

/** The learner's own due time; null when there is none. A day more is one of the calendar where the time zone is known. */
export function dueFor(
  dueMs: number | null,
  extension: Extension | null,
  timeZone: string | null = null,
): number | null {
  if (dueMs === null || extension === null) return dueMs;
  if ('untilMs' in extension) return Math.max(dueMs, extension.untilMs);
  if ('days' in extension) return addDays(dueMs, extension.days, timeZone);
  return dueMs + extension.hours * hour;
}

/** Applies the late rule: each day begun after due time and grace costs; after the closing day all is lost. */
export function lateness(
  submittedMs: number,
  dueMs: number | null,
  rule: LateRule | null,
  timeZone: string | null = null,
): Lateness {
  if (dueMs === null || submittedMs <= dueMs) return { lateMs: 0, percentOff: 0 };
  const lateMs = submittedMs - dueMs;
  if (rule === null) return { lateMs, percentOff: 0 };
  if (lateMs <= rule.graceMinutes * minute) return { lateMs: 0, percentOff: 0 };
  const { closesAfterDays, atMostPercent, percentPerDay } = rule;
  if (closesAfterDays !== undefined && submittedMs > addDays(dueMs, closesAfterDays, timeZone))
    return { lateMs, percentOff: 100 };
  const days = countDaysBegun(submittedMs, dueMs, timeZone);
  return { lateMs, percentOff: Math.min(atMostPercent, days * percentPerDay) };
}

function countDaysBegun(submittedMs: number, dueMs: number, timeZone: string | null): number {
  // A day of the calendar can have 23 or 25 hours: one less than by hours, and on from there.
  let days = Math.max(1, Math.ceil((submittedMs - dueMs) / day) - 1);
  while (submittedMs > addDays(dueMs, days, timeZone)) days += 1;
  return days;
}
