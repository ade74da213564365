import { formatDateTime } from '../assignment/format-date-time.ts';
import { getExtendedDueMs } from '../assignment/late-policy.ts';
import { parseExtension } from '../assignment/parse-extension.ts';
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
  const extension = text === null ? null : parseExtension(text, course.rules());
  await course.store.data.adjustments.append(
    'extensions',
    { learner, extension, text, reason },
    options.since,
  );
  return learner;
}

/**
 * Formats a learner's deadline, including any extension. Returns null if the assignment has none.
 */
export function formatDeadline({ learner }: GradebookRow, rules: GradingRules): string | null {
  const dueMs = getExtendedDueMs(rules.dueMs, learner.extension, rules.timeZone);
  return dueMs === null ? null : formatDateTime(dueMs, rules);
}
