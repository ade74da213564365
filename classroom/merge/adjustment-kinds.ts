import { resolveGroup } from '../../exercises/index.ts';
import { formatDateTime } from '../assignment/format-date-time.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { scalePoints } from '../gradebook/points.ts';
import type { Row } from '../store/database.ts';
import { getLocation } from '../times/corrections.ts';
import { findUpload, type UploadId, type UploadRecord } from '../times/upload-record.ts';
import { findAddedWork } from './additions.ts';

/** What it takes to read a row, besides the row itself. */
export interface RowContext {
  readonly rules: GradingRules;
  /** The student's earlier rows in the same table. */
  readonly earlier: readonly Row[];
  /** My uploads, by student id. */
  readonly uploads: ReadonlyMap<unknown, readonly UploadRecord[]>;
  /** Returns the line that a comment is on in the file that counts now, or null if it's gone. */
  readonly placeComment: (row: Row) => Promise<number | null>;
}

/** What a row sets for its student, in the teacher's words. */
interface Setting {
  readonly label: string;
  /** What it belongs to instead of the student, if their team shares it. */
  readonly owner?: string | undefined;
  /** Tells apart the things that a student can have in this table, if the label doesn't. */
  readonly key?: unknown;
  /** Null if the row removes the setting. */
  readonly text: string | null;
  /** Decides whether two rows agree, if the text doesn't. */
  readonly value?: unknown;
}

interface AdjustmentKind {
  readonly read: (row: Row, context: RowContext) => Setting | Promise<Setting>;
  /** Whether new rows only count once the class has been enrolled again. */
  readonly needsEnrollment?: boolean;
}

/**
 * How to merge each of the `adjustmentTables`. A reason that only teachers see is never part of the
 * value, so two markers who excuse the same student agree.
 */
export const adjustmentKinds: Readonly<Record<string, AdjustmentKind>> = {
  overrides: { read: readOverride },
  decisions: { read: readDecision },
  comments: { read: readComment },
  overall_comments: { read: ({ text }) => ({ label: 'overall comment', text: quote(text) }) },
  marks: { read: readMark },
  extensions: {
    read: ({ text, extension }) => ({ label: 'extension', text: quote(text), value: extension }),
  },
  additions: { read: readAddition, needsEnrollment: true },
  time_corrections: { read: readTimeCorrection },
};

function readOverride({ exercise, part, points, reason }: Row, { rules }: RowContext): Setting {
  const group = part ? `"${resolveGroup(exercise as string, part as string)}" in ` : '';
  const label = `points for ${group}${exercise}`;
  if (points === null) return { label, text: null };
  const column = rules.exercises.find(({ id }) => id === exercise);
  const shown = group && column ? scalePoints(points as number, column.points) : points;
  const penalty = part === null ? ' with no late penalty' : '';
  return { label, text: `${shown}${penalty}, ${quote(reason)}` };
}

function readDecision({ about, value }: Row): Setting {
  if (about === 'excused') return { label: 'excuse', text: value ? 'excused' : 'not excused' };
  return { label: 'choice of attempt', text: value === null ? null : `attempt ${value}` };
}

async function readComment(row: Row, { placeComment }: RowContext): Promise<Setting> {
  const line = await placeComment(row);
  const label = `comment on line ${line ?? row.line} of ${row.exercise}`;
  return { label, key: [label, line ?? row.job], text: quote(row.text) };
}

function readMark({ exercise, upload, marked }: Row): Setting {
  const text = marked ? 'marked' : 'not marked';
  return { label: `marking of ${exercise}`, key: [exercise, upload], text };
}

function readAddition(row: Row, { earlier, rules }: RowContext): Setting {
  const { work, isTakenBack } = findAddedWork(row, earlier);
  const ms = work && !isTakenBack ? work.submittedMs : null;
  const text = ms === null ? null : `submitted ${formatDateTime(ms, rules)}`;
  return { label: `added work ${quote(work?.name)}`, key: work?.source, text, value: ms };
}

function readTimeCorrection(row: Row, { rules, uploads }: RowContext): Setting {
  const id: UploadId = JSON.parse(row.upload as string);
  const upload = findUpload(uploads.get(row.learner) ?? [], id);
  const ms = row.submitted_ms as number | null;
  return {
    label: `time of ${quote(id.name)}`,
    owner: upload && getLocation(upload),
    key: upload ? null : id,
    text: ms === null ? "the upload's own time" : formatDateTime(ms, rules),
    value: ms,
  };
}

function quote(text: unknown): string | null {
  return text === null ? null : JSON.stringify(text);
}
