import { ClassInputError } from '../assignment/class-input-error.ts';
import { formatDateTime } from '../assignment/format-date-time.ts';
import { type Extension, getExtendedDueMs } from '../assignment/late-policy.ts';
import { parseExtensionCell } from '../assignment/roster-cells.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** A deadline extension for a learner. */
export interface ExtensionOptions {
  readonly learner: string;
  /** A duration such as `48h` or `2d`, a date or a timestamp. Null restores the roster's value. */
  readonly text: string | null;
  readonly reason: string;
  /** For optimistic concurrency. See AdjustmentLog. */
  readonly since?: number;
}

/**
 * Grants an extension that overrides the roster, or removes it, and returns the learner's id.
 * Throws ClassInputError.
 */
export async function extendLearner(
  course: OpenedClass,
  { text, reason, ...options }: ExtensionOptions,
): Promise<string> {
  const learner = (await findLearnerRow(course, options.learner)).learner.id;
  const extension = text === null ? null : parseExtension(text.trim(), course.rules());
  await course.store.data.adjustments.extend({ learner, extension, text, reason }, options.since);
  return learner;
}

/**
 * Formats a learner's deadline, including any extension. Returns null if the assignment has none.
 */
export function formatDeadline({ learner }: GradebookRow, rules: GradingRules): string | null {
  const dueMs = getExtendedDueMs(rules.dueMs, learner.extension, rules.timeZone);
  return dueMs === null ? null : formatDateTime(dueMs, rules);
}

function parseExtension(text: string, rules: GradingRules): Extension {
  if (rules.dueMs === null)
    throw new ClassInputError(
      'The assignment has no deadline, so an extension has no effect.',
      'Set "due" in the assignment, and run `class grade` again.',
    );
  const extension = tryParseExtension(text, rules);
  const dueMs = extension && getExtendedDueMs(rules.dueMs, extension, rules.timeZone)!;
  if (dueMs === null || Number.isNaN(new Date(dueMs).getTime()))
    throw new ClassInputError(
      `${JSON.stringify(text)} isn't a valid extension. Use a value like 48h, 2d, 2026-12-04 or 2026-12-04T18:00+01:00.`,
      'Hours and days are added to the deadline. To remove an extension, use none.',
    );
  if ('untilMs' in extension! && dueMs === rules.dueMs)
    throw new ClassInputError(
      `${text} is not after the deadline, which is ${formatDateTime(rules.dueMs, rules)}.`,
      'Use a later date, or a duration such as 48h or 2d.',
    );
  return extension!;
}

/** Returns null for invalid text. A date without a time means the end of that day. */
function tryParseExtension(text: string, { timeZone, clockZone }: GradingRules): Extension | null {
  const [day] = /^\d{4}-\d{2}-\d{2}/.exec(text) ?? [];
  const withTime = text === day ? `${text} 23:59:59` : text;
  try {
    return parseExtensionCell(withTime, '', timeZone ?? clockZone ?? null);
  } catch (error) {
    if (error instanceof ClassInputError) return null;
    throw error;
  }
}
