import { ClassInputError } from '../assignment/class-input-error.ts';
import { formatDateTime } from '../assignment/format-date-time.ts';
import { type Extension, getExtendedDueMs } from '../assignment/late-policy.ts';
import { parseExtensionCell } from '../assignment/roster-cells.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** More time for a learner. */
export interface GivenExtension {
  readonly learner: string;
  /** `48h`, `2d`, a day or a moment. Null leaves it to the roster again. */
  readonly text: string | null;
  readonly reason: string;
  /** See ByHand. */
  readonly since?: number;
}

/** Gives a learner an extension, whatever the roster says, or takes that back. Gives their id. Throws ClassInputError. */
export async function extendLearner(
  course: OpenedClass,
  { text, reason, ...given }: GivenExtension,
): Promise<string> {
  const learner = (await findLearnerRow(course, given.learner)).learner.id;
  const extension = text === null ? null : parseExtension(text.trim(), course.rules());
  await course.store.data.adjustments.extend({ learner, extension, text, reason }, given.since);
  return learner;
}

/** A learner's own deadline in words; null where the assignment has none. */
export function tellDeadline({ learner }: GradebookRow, rules: GradingRules): string | null {
  const dueMs = getExtendedDueMs(rules.dueMs, learner.extension, rules.timeZone);
  return dueMs === null ? null : formatDateTime(dueMs, rules);
}

function parseExtension(text: string, rules: GradingRules): Extension {
  if (rules.dueMs === null)
    throw new ClassInputError(
      'The assignment has no deadline, so an extension has no effect.',
      'Set "due" in the assignment, and run `class grade` again.',
    );
  const extension = tryExtension(text, rules);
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

/** A day alone lasts until its end. */
function tryExtension(text: string, { timeZone, clockZone }: GradingRules): Extension | null {
  const [day] = /^\d{4}-\d{2}-\d{2}/.exec(text) ?? [];
  const whole = text === day ? `${text} 23:59:59` : text;
  try {
    return parseExtensionCell(whole, '', timeZone ?? clockZone ?? null);
  } catch (error) {
    if (error instanceof ClassInputError) return null;
    throw error;
  }
}
