import type { adjustmentTables } from './adjustment-log.ts';

type AdjustmentTable = (typeof adjustmentTables)[number];

/** The columns that are specific to each table. `adjustments.ts` explains what they mean. */
interface Columns {
  /** For the whole exercise, `part` is null, or empty if the late penalty applies. */
  overrides: { exercise: string; part: string | null; points: number | null; reason: string };
  decisions: { about: 'excused' | 'attempt'; value: number | null; reason: string };
  comments: { exercise: string; job: string; line: number; text: string | null };
  overall_comments: { text: string | null };
  marks: { exercise: string; upload: string; marked: number };
  extensions: { extension: string | null; text: string | null; reason: string };
  /** `upload` is the JSON of an `AddedWork`, or of null. */
  additions: { upload: string; reason: string };
  /** `upload` is the JSON of an `UploadId`. */
  time_corrections: { upload: string; submitted_ms: number | null; reason: string };
}

/** An adjustment exactly as it's stored, with the name of its table. */
export type AdjustmentRow<Table extends AdjustmentTable = AdjustmentTable> = {
  [Name in Table]: Readonly<
    { table: Name; learner: string; at_ms: number; author: string | null } & Columns[Name]
  >;
}[Table];
