import { CommentedFiles } from '../../points/adjustments/commented-files.ts';
import type { GradebookCell } from '../../points/gradebook/cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import { scalePoints } from '../../points/gradebook/points.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import { describeLatePenalties } from '../pages/feedback.ts';
import { words } from '../pages/wording.ts';

/** A teacher's comment on a line of the graded file. */
export interface LineNote {
  readonly exercise: string;
  readonly line: number;
  readonly text: string;
}

/** Line comments by student id. */
export type LineNotes = ReadonlyMap<string, readonly LineNote[]>;

/**
 * The sentences that explain a grade. Students can read all of them, so the reason for an excuse is
 * left out.
 */
export interface GradeNotes {
  readonly lateness: readonly string[];
  readonly reasons: readonly string[];
  readonly comment: readonly string[];
  readonly lines: readonly string[];
}

/**
 * Reads the line comments on these students' files. As in the feedback, a comment whose line no
 * longer exists is left out.
 */
export async function readLineNotes(
  course: OpenedClass,
  rows: readonly GradebookRow[],
): Promise<LineNotes> {
  const files = await CommentedFiles.read(course);
  const notes = new Map<string, LineNote[]>();
  for (const { learner, cells } of rows) {
    const learnerNotes: LineNote[] = [];
    for (const cell of cells) {
      for (const { line, text } of await files.place(learner.id, cell))
        learnerNotes.push({ exercise: cell.exercise, line, text });
    }
    notes.set(learner.id, learnerNotes);
  }
  return notes;
}

/** Collects the notes for a student's row in an export. */
export function getGradeNotes(row: GradebookRow, lineNotes?: LineNotes): GradeNotes {
  const lines = lineNotes?.get(row.learner.id) ?? [];
  return {
    lateness: describeLatePenalties(row),
    reasons: row.excused ? [] : row.cells.flatMap(describeOverrides),
    comment: row.comment ? [row.comment] : [],
    lines: lines.map(({ exercise, line, text }) => `${exercise}, line ${line}: ${text}`),
  };
}

/** Formats the overall and line comments for use among other sentences. */
export function formatComments({ comment, lines }: GradeNotes): string[] {
  return [...comment.map((text) => `${words.comments}: ${text}`), ...lines];
}

/** Flattens all notes into one list, for a single table cell. */
export function formatGradeNotes(notes: GradeNotes): string[] {
  return [...notes.lateness, ...notes.reasons, ...formatComments(notes)];
}

function describeOverrides({ exercise, groups, override, of }: GradebookCell): string[] {
  return [
    ...groups.map(
      ({ group, points, reason }) =>
        `${exercise}, ${group}: ${words.override(scalePoints(points, of), reason)}`,
    ),
    ...(override ? [`${exercise}: ${words.override(override.points, override.reason)}`] : []),
  ];
}
