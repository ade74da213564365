// The grades that Moodle's importers skip or reject.
// Upstream: mod/assign/feedback/offline/locallib.php, grade/import/csv/classes/load_data.php.
import { isBlankValue, isYes } from '../../../inputs/assignment/roster-cells.ts';
import { findColumn } from '../../../inputs/tables/column-kinds.ts';
import { parseNumber } from '../../../inputs/tables/numbers.ts';
import type { Table } from '../../../inputs/tables/table.ts';
import type { Obstacle } from './grade-problems.ts';

const bonusFix =
  'Lower their points with class override. To keep the bonus, enter it in a separate extra credit item in Moodle.';

export const moodleObstacles = {
  locked: {
    reason: "Skipped because the worksheet says that their grade can't be changed",
    fix: "In Moodle's gradebook, remove the lock or override, then download the worksheet again. Or enter their grades there.",
  },
  maybeLocked: {
    reason: "Moodle won't change some of this worksheet's grades, which may include these",
    fix: "Check the worksheet's column that says whether a grade can be changed. Where it can't, remove the lock or override in Moodle's gradebook.",
  },
  capped: {
    reason: 'Moodle ignores grades above the maximum, so the worksheet has the maximum instead',
    fix: bonusFix,
  },
  tooHigh: { reason: "Moodle doesn't accept grades above the maximum by default", fix: bonusFix },
  hasNewWork: {
    reason: 'The worksheet shows a submission that the class has no work for',
    fix: 'Download the submissions again, and pass them to class grade. To keep the zero, set it with class override.',
  },
  keepsGrade: {
    reason: "A worksheet can't remove the grade that they already have",
    fix: 'Delete it in Moodle, then download the worksheet again.',
  },
} as const satisfies Record<string, Obstacle>;

/** A feedback file updates its grade's modification time, which makes the worksheet's row stale. */
export const uploadOrderAdvice =
  'Upload the grading worksheet before the feedback archive, because Moodle skips rows that changed after you downloaded it. To upload it later or again, select "Allow updating records that have been modified more recently in Moodle than in the spreadsheet".';

/**
 * Creates a function that returns why Moodle would ignore a grade in this column. It finds nothing
 * unless that's the grade column of a grading worksheet.
 */
export function createWorksheetCheck(
  { header, rows }: Pick<Table, 'header' | 'rows'>,
  column: number,
): (rowIndex: number, grade: number) => Obstacle | undefined {
  const highest = findColumn(header, 'highestGrade');
  if (highest < 0 || findColumn(header, 'graded') < 0 || column !== findColumn(header, 'grade'))
    return () => undefined;
  // In every language, "Grade can be changed" directly precedes the first "Last modified (…)".
  // Upstream: mod/assign/gradingtable.php.
  const flagColumn = header.findIndex((name, index) => index > highest && /[(（]/.test(name)) - 1;
  const flags = rows.map(({ cells }) => (flagColumn > highest ? cells[flagColumn]! : ''));
  const words = [...new Set(flags)].filter((flag) => /\p{L}/u.test(flag));
  const isUnreadable = words.length > 1 && !words.some((word) => isYes(word) || isBlankValue(word));
  return (rowIndex, grade) => {
    const { cells } = rows[rowIndex]!;
    const flag = flags[rowIndex]!;
    const isLocked = words.includes(flag) && isBlankValue(flag);
    const isChanged = parseNumber(cells[column]!) !== grade;
    if (isLocked) return isChanged ? moodleObstacles.locked : undefined;
    if (grade > parseNumber(cells[highest]!)) return moodleObstacles.tooHigh;
    return isUnreadable && isChanged ? moodleObstacles.maybeLocked : undefined;
  };
}
