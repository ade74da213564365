import { findColumn } from '../tables/column-kinds.ts';
import type { Table } from '../tables/table.ts';
import type { Extension } from './late-policy.ts';
import { isBlankValue } from './roster-cells.ts';
import { wallClockToEpochMs } from './time-zone.ts';
import { mentions } from './vocabulary.ts';
import { parseWallClock } from './written-date.ts';

/** Describes the source of a time or an extension that Moodle recorded. Stored with the class. */
export const worksheetSource = "Moodle's grading worksheet";

/** A student's submission time and extension, as read from a Moodle grading worksheet. */
export interface WorksheetRow {
  readonly submittedMs: number | null;
  readonly extension: Extension | null;
  /** The columns that these two are read from. */
  readonly columns: readonly number[];
  /**
   * Returns whether the cell in a column was parsed, or is a Moodle field that can't affect a
   * grade.
   */
  readonly isHandled: (column: number) => boolean;
  /** Returns whether the cell in a column is a due date that a Moodle override removed. */
  readonly lacksDeadline: (column: number) => boolean;
}

/**
 * Moodle's `duedate` string from mod_assign. In other languages, the teacher is asked about the
 * column.
 */
const dueDateHeader = /^(?:due date|fälligkeitsdatum|fecha de entrega)$/i;

/**
 * Creates a parser for the rows of a Moodle grading worksheet in any language. It reads "Last
 * modified (submission)" and the "Extension granted until: ..." part of the status. If the
 * assignment has an override, each row also has a "Due date". Times are in the zone of the
 * teacher's account, which the file doesn't name.
 * Upstream: col_status and col_timesubmitted in mod/assign/gradingtable.php.
 */
export function createWorksheetParser(
  { header, rows }: Pick<Table, 'header' | 'rows'>,
  timeZone: string | null,
  dueMs: number | null,
): (cells: readonly string[]) => WorksheetRow {
  const gradeColumn = findColumn(header, 'grade');
  const gradedColumn = findColumn(header, 'graded');
  if (gradedColumn < 0)
    return () => ({
      submittedMs: null,
      extension: null,
      columns: [],
      isHandled: () => false,
      lacksDeadline: () => false,
    });
  const getPrefix = (name: string) => name.slice(0, name.search(/[(（]/));
  const submittedColumn = header.findIndex(
    (name, index) => index !== gradedColumn && getPrefix(name) === getPrefix(header[gradedColumn]!),
  );
  // A due date that everyone shares isn't an override. If it differs from the assignment's, the
  // teacher is asked.
  const dueColumn = header.findIndex(
    (name, column) =>
      dueDateHeader.test(name) &&
      rows.some(({ cells }) => cells[column] !== rows[0]!.cells[column]),
  );
  const parseTime = (text = ''): number | null => {
    const wallMs = parseWallClock(text);
    return wallMs === null ? null : wallClockToEpochMs(wallMs, timeZone ?? 'UTC');
  };
  // The extension is the last part of a status.
  const parseExtension = (status = ''): number | null =>
    parseTime(/^.*(?:: |：)(.*)$/s.exec(status)?.[1]);
  return (cells) => {
    const statusColumn = cells.findIndex(
      (cell, column) => column < gradeColumn && parseExtension(cell),
    );
    const rowDueMs = parseTime(cells[dueColumn]);
    // Moodle doesn't show seconds.
    const hasOverride = rowDueMs !== null && Math.abs(rowDueMs - (dueMs ?? 0)) >= 60_000;
    const untilMs = parseExtension(cells[statusColumn]) ?? (hasOverride ? rowDueMs : null);
    const isHandled = (column: number) => {
      if (column === submittedColumn || column === dueColumn)
        return isBlankValue(cells[column]!) || parseTime(cells[column]) !== null;
      if (column > gradedColumn || mentions(header[column]!, 'extension', 'deadline', 'excused'))
        return false;
      return (
        column >= gradeColumn || column === statusColumn || !/\d{4}.*\d:\d\d/.test(cells[column]!)
      );
    };
    return {
      submittedMs: parseTime(cells[submittedColumn]),
      extension: untilMs === null ? null : { untilMs },
      columns: [submittedColumn, dueColumn, statusColumn],
      isHandled,
      lacksDeadline: (column) =>
        column === dueColumn && untilMs === null && isBlankValue(cells[column]!),
    };
  };
}
