import { findColumn } from '../tables/column-kinds.ts';
import type { Table } from '../tables/table.ts';
import type { Extension } from './late.ts';
import { isNothing } from './roster-cells.ts';
import { momentOf, ownZone } from './time-zone.ts';
import { mentions } from './vocabulary.ts';
import { parseWallClock } from './written-date.ts';

/** What Moodle's grading worksheet tells of a learner's time. */
export interface WorksheetRow {
  readonly submittedMs: number | null;
  readonly extension: Extension | null;
  /** Whether the cell at a place was read, or is Moodle's own and changes no grade. */
  readonly isSettled: (at: number) => boolean;
  /** Whether an override has taken away the due date at a place. */
  readonly lacksDeadline: (at: number) => boolean;
}

/** The string `duedate` of mod_assign. In other languages, the course asks. */
const dueDate = /^(?:due date|fälligkeitsdatum|fecha de entrega)$/i;

/**
 * Reads the times in the rows of Moodle's grading worksheet, in any language: "Last modified (submission)", and in the status
 * "Extension granted until: ..." (col_status and col_timesubmitted in mod/assign/gradingtable.php). Once an override exists, each
 * row also has a "Due date". The times are those of the teacher's account, and name no zone.
 */
export function worksheetReader(
  { header, rows }: Pick<Table, 'header' | 'rows'>,
  timeZone: string | null,
  dueMs: number | null,
): (cells: readonly string[]) => WorksheetRow {
  const [grade, graded] = [findColumn(header, 'grade'), findColumn(header, 'graded')];
  if (graded < 0)
    return () => ({
      submittedMs: null,
      extension: null,
      isSettled: () => false,
      lacksDeadline: () => false,
    });
  const before = (name: string) => name.slice(0, name.search(/[(（]/));
  const submitted = header.findIndex(
    (name, index) => index !== graded && before(name) === before(header[graded]!),
  );
  // One date for all is no override. If it is not the assignment's, the course asks.
  const due = header.findIndex(
    (name, at) => dueDate.test(name) && rows.some(({ cells }) => cells[at] !== rows[0]!.cells[at]),
  );
  const read = (text = ''): number | null => {
    const wallMs = parseWallClock(text);
    return wallMs === null ? null : momentOf(wallMs, timeZone ?? ownZone());
  };
  return (cells) => {
    // Moodle joins the parts of a status with dashes.
    const status = cells.findIndex(
      (cell, at) => at < grade && / - |: |：/.test(cell) && read(cell),
    );
    const ownMs = read(cells[due]);
    // Moodle shows no seconds.
    const isOwn = ownMs !== null && Math.abs(ownMs - (dueMs ?? 0)) >= 60_000;
    const untilMs = read(cells[status]) ?? (isOwn ? ownMs : null);
    const isSettled = (at: number) => {
      if (at === submitted || at === due) return isNothing(cells[at]!) || read(cells[at]) !== null;
      if (at > graded || mentions(header[at]!, 'extension', 'deadline', 'excused')) return false;
      return at >= grade || at === status || !/\d{4}.*\d:\d\d/.test(cells[at]!);
    };
    return {
      submittedMs: read(cells[submitted]),
      extension: untilMs === null ? null : { untilMs },
      isSettled,
      lacksDeadline: (at) => at === due && untilMs === null && isNothing(cells[at]!),
    };
  };
}
