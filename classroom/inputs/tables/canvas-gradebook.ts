import { addsTopic, isOtherWork, isPartOfTitle, isSameTitle } from './assignment-title.ts';

const assignmentIdSuffix = / \(\d+\)$/;

/**
 * Checks for the header of a Canvas gradebook export, whose "ID" column holds Canvas's internal
 * ids.
 * Upstream: lib/gradebook_exporter.rb.
 */
export function isCanvasGradebook(header: readonly string[]): boolean {
  const has = (name: string) => header.includes(name);
  return has('ID') && has('Section') && (has('Student') || (has('LastName') && has('FirstName')));
}

/**
 * Checks for a Canvas gradebook row that isn't a student.
 * Upstream: lib/gradebook_importer.rb, check_for_non_student_row.
 */
export function isCanvasMetadataRow(cells: readonly string[]): boolean {
  return isPointsRow(cells) || cells.every((cell) => /^(?:muted|manual posting.*)?$/i.test(cell));
}

/** Checks for the score that Canvas gives an excused student. */
export function isExcusedScore(text: string): boolean {
  return /^ex$/i.test(text);
}

/** Checks for the "Points Possible" row. */
export function isPointsRow([first]: readonly string[]): boolean {
  return /points\s+possible/i.test(first ?? '');
}

/**
 * Checks for the account that teachers use to preview a course. Its login is 40 hex digits in
 * Canvas, and has a suffix in Blackboard.
 */
export function isTestStudent(cells: readonly string[], header: readonly string[] = []): boolean {
  return cells.some(
    (cell) =>
      /^[0-9a-f]{40}$|^Student, Test$|_previewuser$/i.test(cell) ||
      (cell === 'Test Student' && isCanvasGradebook(header)),
  );
}

/**
 * Returns the indexes of an assignment's columns. Canvas appends its id to the title, as in
 * `Week 1 (98765)`. A partial title only counts if it matches a single column.
 */
export function findScoreColumns(header: readonly string[], title: string): number[] {
  const exact = [...header.keys()].filter(
    (index) => header[index] === title || assignmentName(header[index]!) === title,
  );
  if (exact.length > 0 || header.some((name) => isSameTitle(assignmentName(name), title)))
    return exact;
  const partial = listPartialMatches(header, title);
  return partial.length === 1 ? partial : [];
}

/**
 * Returns the assignment columns that are named after part of the title, or the title plus a topic,
 * such as `Week 5` and `Week 5: Where a Pod fits`.
 */
export function listPartialMatches(header: readonly string[], title: string): number[] {
  const matches = [...header.keys()].filter((index) => {
    const name = assignmentName(header[index]!);
    // Columns with an assignment group's totals have no id.
    return (
      assignmentIdSuffix.test(header[index]!) &&
      (isPartOfTitle(name, title) || addsTopic(name, title))
    );
  });
  return matches.every((index) => isOtherWork(header[index]!, title)) ? [] : matches;
}

function assignmentName(column: string): string {
  return column.normalize('NFKC').replace(assignmentIdSuffix, '');
}
