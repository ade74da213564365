import { addsTopic, isOtherWork, isPartOfTitle, isSameTitle } from './assignment-title.ts';

const assignmentNumber = / \(\d+\)$/;

/** Whether this is the header of Canvas' own gradebook, in which the column "ID" has Canvas' numbers: lib/gradebook_exporter.rb. */
export function isCanvasGradebook(header: readonly string[]): boolean {
  const has = (name: string) => header.includes(name);
  return has('ID') && has('Section') && (has('Student') || (has('LastName') && has('FirstName')));
}

/** Rows of a Canvas gradebook that are about no learner: lib/gradebook_importer.rb, check_for_non_student_row. */
export function isCanvasRemark(cells: readonly string[]): boolean {
  return isPointsRow(cells) || cells.every((cell) => /^(?:muted|manual posting.*)?$/i.test(cell));
}

/** The row that says how many points each assignment is worth. */
export function isPointsRow([first]: readonly string[]): boolean {
  return /points\s+possible/i.test(first ?? '');
}

/** The accounts that teachers use to preview a course. In Canvas, its login is 40 hexadecimal digits; Blackboard adds a suffix. */
export function isTestStudent(cells: readonly string[], header: readonly string[] = []): boolean {
  return cells.some(
    (cell) =>
      /^[0-9a-f]{40}$|^Student, Test$|_previewuser$/i.test(cell) ||
      (cell === 'Test Student' && isCanvasGradebook(header)),
  );
}

/** The columns of an assignment: Canvas adds its number to the title, as in `Week 1 (98765)`. A partial title counts if only one column fits. */
export function scoreColumns(header: readonly string[], title: string): number[] {
  const exact = [...header.keys()].filter(
    (index) => header[index] === title || assignmentName(header[index]!) === title,
  );
  if (exact.length > 0 || header.some((name) => isSameTitle(assignmentName(name), title)))
    return exact;
  const partial = listPartialMatches(header, title);
  return partial.length === 1 ? partial : [];
}

/** The assignments that have a part of the title, or the title and a topic: `Week 5` and `Week 5: Where a Pod fits`. */
export function listPartialMatches(header: readonly string[], title: string): number[] {
  const matches = [...header.keys()].filter((index) => {
    const name = assignmentName(header[index]!);
    // The totals of an assignment group have no number.
    return (
      assignmentNumber.test(header[index]!) &&
      (isPartOfTitle(name, title) || addsTopic(name, title))
    );
  });
  return matches.every((index) => isOtherWork(header[index]!, title)) ? [] : matches;
}

function assignmentName(column: string): string {
  return column.normalize('NFKC').replace(assignmentNumber, '');
}
