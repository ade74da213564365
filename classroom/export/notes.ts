import { CommentedFiles } from '../adjustments/commented-files.ts';
import type { Cell } from '../gradebook/cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { scalePoints } from '../gradebook/points.ts';
import type { OpenedClass } from '../opened-class.ts';
import { describeLatePenalties } from '../pages/feedback.ts';
import { words } from '../pages/wording.ts';

/** A teacher's comment on a line of the file that counts. */
export interface LineNote {
  readonly exercise: string;
  readonly line: number;
  readonly text: string;
}

/** The comments on lines, by the learner's id. */
export type LineNotes = ReadonlyMap<string, readonly LineNote[]>;

/** What explains a grade, a sentence each. Learners can read all of it, so the reason for an excuse is not here. */
export interface Notes {
  readonly lateness: readonly string[];
  readonly reasons: readonly string[];
  readonly comment: readonly string[];
  readonly lines: readonly string[];
}

/** Finds the comments in these learners' files. One whose line is gone is left out, as in the feedback. */
export async function readLineNotes(
  course: OpenedClass,
  rows: readonly GradebookRow[],
): Promise<LineNotes> {
  const files = await CommentedFiles.read(course);
  const notes = new Map<string, LineNote[]>();
  for (const { learner, cells } of rows) {
    const own: LineNote[] = [];
    for (const cell of cells)
      for (const { line, text } of await files.place(learner.id, cell))
        own.push({ exercise: cell.exercise, line, text });
    notes.set(learner.id, own);
  }
  return notes;
}

/** A learner's notes for a table's cells. */
export function notesOf(row: GradebookRow, lineNotes?: LineNotes): Notes {
  const lines = lineNotes?.get(row.learner.id) ?? [];
  return {
    lateness: describeLatePenalties(row),
    reasons: row.excused ? [] : row.cells.flatMap(tellReasons),
    comment: row.comment ? [row.comment] : [],
    lines: lines.map(({ exercise, line, text }) => `${exercise}, line ${line}: ${text}`),
  };
}

/** The comments on the whole and on lines, for a text in which they stand among other sentences. */
export function tellComments({ comment, lines }: Notes): string[] {
  return [...comment.map((text) => `${words.comments}: ${text}`), ...lines];
}

/** All notes, for a single cell. */
export function tellNotes(notes: Notes): string[] {
  return [...notes.lateness, ...notes.reasons, ...tellComments(notes)];
}

function tellReasons({ exercise, groups, override, of }: Cell): string[] {
  return [
    ...groups.map(
      ({ group, points, reason }) =>
        `${exercise}, ${group}: ${words.override(scalePoints(points, of), reason)}`,
    ),
    ...(override ? [`${exercise}: ${words.override(override.points, override.reason)}`] : []),
  ];
}
