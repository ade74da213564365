import { settleOverallComments } from '../../authors/authorship/settle-changes.ts';
import type { ClassData } from '../../store/class-data.ts';
import type { GradebookCell } from './cell.ts';
import type { Gradebook, GradebookRow } from './gradebook.ts';

/**
 * Returns an id for the submission that counts. It survives regrading, but changes with a new
 * upload or a different attempt.
 */
export function getUploadId({ learner }: GradebookRow, { attempt }: GradebookCell): string {
  return `${learner.tree} ${attempt}`;
}

/** Returns whether there is a submission for a teacher to mark, even if it couldn't be graded. */
export function needsMarking({ excused }: GradebookRow, { status }: GradebookCell): boolean {
  return !excused && status !== 'not-submitted';
}

/** Adds the overall comments and the "marked" flags to a gradebook. Neither affects any grade. */
export async function addMarking(grades: Gradebook, data: ClassData): Promise<Gradebook> {
  const comments = settleOverallComments(await data.listCurrentChanges('overall_comments'));
  const marks = new Map(
    (await data.adjustments.list('marks')).map((entry) => [
      `${entry.learner}\n${entry.exercise}\n${entry.upload}`,
      entry.marked,
    ]),
  );
  const rows = grades.rows.map((row): GradebookRow => {
    const { id } = row.learner;
    const cells = row.cells.map((cell) =>
      marks.get(`${id}\n${cell.exercise}\n${getUploadId(row, cell)}`)
        ? { ...cell, marked: true }
        : cell,
    );
    const markable = cells.filter((cell) => needsMarking(row, cell));
    const marked = markable.length > 0 && markable.every((cell) => cell.marked);
    const comment = comments.get(id);
    return { ...row, cells, ...(marked && { marked }), ...(comment && { comment }) };
  });
  return { ...grades, rows };
}
