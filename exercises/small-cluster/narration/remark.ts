import { listNames } from '../../../text/words.ts';

/**
 * What is worth telling of one write, as the rest of a sentence that begins with the sender. `%` stands for the subject.
 * What one sender does to several subjects in a row, and is told with the same `one`, becomes one sentence with `many`.
 */
export interface Remark {
  readonly one: string;
  /** Absent where it is told of each subject alone. */
  readonly many?: string;
  readonly subject: string;
  /** The same for the picture, in few words: `create pods`. */
  readonly label: string;
}

/** The rest of a sentence about these remarks, which have the same `one`. */
export function phraseOf(remarks: readonly Remark[]): string {
  const { one, many = one } = remarks[0]!;
  const subjects = listNames(remarks.map(({ subject }) => subject));
  return (remarks.length === 1 ? one : many).replace('%', subjects);
}

/** Whether `next` goes into one sentence with `before`. */
export function joins(before: Remark, next: Remark): boolean {
  return next.many !== undefined && next.one === before.one;
}
