import type { GradebookCell } from '../gradebook/cell.ts';
import type { Gradebook, GradebookRow } from '../gradebook/gradebook.ts';
import type { AdjustmentLog } from '../store/adjustment-log.ts';

/** Names the work that counts. The name stays when the work is graded again, and changes with a new upload or another attempt. */
export function nameUpload({ learner }: GradebookRow, { attempt }: GradebookCell): string {
  return `${learner.tree} ${attempt}`;
}

/** Whether there is something for a person to mark, also where it could not be graded. */
export function needsMarking({ excused }: GradebookRow, { status }: GradebookCell): boolean {
  return !excused && status !== 'not-submitted';
}

/** The gradebook with the comments on whole works, and with what is marked. No grade depends on either. */
export async function addMarking(grades: Gradebook, byHand: AdjustmentLog): Promise<Gradebook> {
  const comments = new Map((await byHand.overallComments()).map((one) => [one.learner, one.text]));
  const marks = new Map(
    (await byHand.marks()).map((one) => [
      `${one.learner}\n${one.exercise}\n${one.upload}`,
      one.marked,
    ]),
  );
  const rows = grades.rows.map((row): GradebookRow => {
    const { id } = row.learner;
    const cells = row.cells.map((cell) =>
      marks.get(`${id}\n${cell.exercise}\n${nameUpload(row, cell)}`)
        ? { ...cell, marked: true }
        : cell,
    );
    const due = cells.filter((cell) => needsMarking(row, cell));
    const marked = due.length > 0 && due.every((cell) => cell.marked);
    const comment = comments.get(id);
    return { ...row, cells, ...(marked && { marked }), ...(comment && { comment }) };
  });
  return { ...grades, rows };
}
