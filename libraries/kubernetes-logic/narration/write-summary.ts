import { joinWithAnd } from '../../../text/messages.ts';

/**
 * Describes one write, as the rest of a sentence that starts with the client's name. `one` is the
 * singular form, with `{subject}` left unfilled. Consecutive writes by one client that have the
 * same `one` are merged into one sentence using `many`.
 */
export interface WriteSummary {
  readonly one: string;
  /** The plural form. Absent if each subject needs its own sentence. */
  readonly many?: string;
  /** The object's name, which replaces `{subject}`. */
  readonly subject: string;
  /** A short label for the picture, such as `create pods`. */
  readonly label: string;
}

/** Formats summaries that have the same `one` as the rest of a single sentence. */
export function formatSummaries(summaries: readonly WriteSummary[]): string {
  const { one, many = one } = summaries[0]!;
  const subjects = joinWithAnd(summaries.map(({ subject }) => subject));
  return (summaries.length === 1 ? one : many).replace('{subject}', subjects);
}

/** Reports whether `next` can be merged into the same sentence as `before`. */
export function canMergeSummaries(before: WriteSummary, next: WriteSummary): boolean {
  return next.many !== undefined && next.one === before.one;
}
