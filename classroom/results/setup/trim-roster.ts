// A roster is often a registrar's list or a whole gradebook, and a week's folder gets passed around.
// So the class's copy only has the cells that it needs. It's still a table, which every run parses
// again, because its meaning depends on the time zone and on the teacher's answers.

import { listRelevantColumns } from '../../authors/stray-values/needed-columns.ts';
import { parseAccount } from '../../inputs/assignment/account.ts';
import type { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { createWorksheetParser } from '../../inputs/assignment/moodle-worksheet.ts';
import { listLearnerRows } from '../../inputs/assignment/roster.ts';
import type { LearnerExtras } from '../../inputs/assignment/roster-extras.ts';
import { readRosterTable } from '../../inputs/assignment/roster-header.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { classifyColumns } from '../../inputs/assignment/roster-row.ts';
import { findRosterSheet } from '../../inputs/assignment/roster-sheet.ts';
import { findScoreColumns, isExcusedScore } from '../../inputs/tables/canvas-gradebook.ts';
import { type ColumnKind, getColumnKind } from '../../inputs/tables/column-kinds.ts';
import { quoteCsvCell } from '../../inputs/tables/format-csv.ts';
import type { EnrollmentData } from '../enroll.ts';
import { hashOriginal, type RosterInput } from './input-files.ts';
import { hashCell, restoreCells } from './saved-roster.ts';

/** These headers identify a Moodle worksheet, but nothing reads the marks below them. */
const markKinds: readonly ColumnKind[] = ['grade', 'highestGrade', 'graded', 'scale', 'comments'];

/** Creates the class's copy of a roster file. `roster` has the students that were read from it. */
export async function trimRoster(
  file: RosterInput,
  roster: readonly RosterLearner[],
  { learners, findings }: Pick<EnrollmentData, 'learners' | 'findings'>,
  assignment: Assignment,
  answers: Answers,
): Promise<RosterInput> {
  const columns = listRelevantColumns(roster, learners, assignment, answers);
  const needed = new Set([
    ...findings.questions.flatMap(({ subject }) => subject ?? []),
    ...columns.needed,
  ]);
  if (file.trimmed) return restoreCells(file, roster, needed);
  const neededCells = roster.map(
    ({ unparsedCells = {} }) =>
      new Map(Object.entries(unparsedCells).filter(([column]) => needed.has(column))),
  );
  const { text, path } = await findRosterSheet(file);
  const table = readRosterTable(Buffer.from(text), path);
  const { header } = table;
  const { rows } = listLearnerRows(table);
  const names = classifyColumns(header, rows, answers).map(({ name }) => name);
  const parseWorksheetRow = createWorksheetParser({ header, rows }, null, assignment.dueMs);
  const scores = findScoreColumns(header, assignment.title);
  const isParsed = header.map(getColumnKind).map((kind) => kind && !markKinds.includes(kind));
  const trimmedRows = rows.map(({ cells }, row) => {
    const worksheet = parseWorksheetRow(cells);
    const isKept = (cell: string, column: number) =>
      isParsed[column] ||
      neededCells[row]!.has(names[column]!) ||
      worksheet.columns.includes(column) ||
      (scores.includes(column) && isExcusedScore(cell)) ||
      parseAccount(header, column, cell);
    return cells.map((cell, column) => (isKept(cell, column) ? cell : ''));
  });
  const extras = roster.flatMap(({ id, rosterNotes: notes = [] }, row): LearnerExtras[] => {
    const cells = [...neededCells[row]!].filter(([column]) => !names.includes(column));
    return cells.length > 0 || notes.length > 0 ? [{ id, cells, notes }] : [];
  });
  const omitted = roster.flatMap(({ id, unparsedCells = {} }) =>
    Object.entries(unparsedCells)
      .filter(([column]) => columns.doubtful.includes(column) && !needed.has(column))
      .map(([column, text]) => hashCell(id, column, text)),
  );
  return {
    ...file,
    bytes: formatCsv([trimHeader(header, trimmedRows), ...trimmedRows]),
    trimmed: { hash: hashOriginal(file), extras, omitted: omitted.sort() },
  };
}

/**
 * Clears the titles of emptied columns, so that an answer about one is rejected. The columns stay,
 * because a question refers to an untitled or repeated one by its number.
 */
function trimHeader(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const filled = new Set(header.filter((_, column) => rows.some((cells) => cells[column])));
  return header.map((title) => (filled.has(title) || getColumnKind(title) ? title : ''));
}

function formatCsv(rows: readonly (readonly string[])[]): Uint8Array {
  const quote = (cell: string) => quoteCsvCell(cell, ',', true);
  return Buffer.from(rows.map((cells) => cells.map(quote).join()).join('\n'));
}
