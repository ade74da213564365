/** What a value holds that can change a grade. */
export type Value =
  /** `exact` is false for a day alone, where day and month can be exchanged, and where the zone is not sure. */
  | { readonly is: 'moment'; readonly ms: number; readonly exact: boolean }
  | { readonly is: 'duration'; readonly ms: number }
  | { readonly is: 'mark'; readonly late: boolean }
  /** The number of the upload that counts. */
  | { readonly is: 'choice'; readonly number: number }
  | { readonly is: 'status'; readonly says: 'extension' | 'excused' | 'void' | 'submitted' };

/** What a download says of a learner in a place that the course has no reader for. */
export interface Statement {
  /** The kind of file, and the field in it. One answer holds for all statements of a subject. */
  readonly subject: string;
  /** The field's label, folded. */
  readonly label: string;
  readonly text: string;
  readonly value: Value;
  readonly learner: string;
  /** `keyOfAttempt` of the attempt that it is about; null where the learner has none. */
  readonly attempt: string | null;
  /** Few have such a file, so the learner has made it. */
  readonly isOwn: boolean;
}

/** A learner without work whom a download names together with somebody who has handed in. */
export interface Partner {
  readonly subject: string;
  readonly learner: string;
  /** The id of the learner who has handed in. */
  readonly of: string;
  readonly text: string;
}
