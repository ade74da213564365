import * as v from 'valibot';
import { listOf } from '../inputs/common/stored-json.ts';

const ids = v.exactOptional(listOf(v.string()));

export const UncertainTimesSchema = v.object({
  /** No submission time is known, so they count as on time. */
  unknown: ids,
  /** Late based only on file times. */
  byFiles: ids,
  /** On time based on a timestamp that the student controls. */
  byLearner: ids,
  /** Marked late by the platform, which doesn't say how late. */
  marked: ids,
  /** On time according to the platform or the roster, but packed late by the student's clock. */
  packedLate: ids,
  /** The penalty depends on the time zone, which neither the platform nor the assignment names. */
  zoneless: ids,
});

/** The ids of students whose grade rests on a doubtful time. */
export type UncertainTimes = Readonly<v.InferOutput<typeof UncertainTimesSchema>>;
