// Turns a teacher's student list into one record per student. It finds the header, drops the rows
// that aren't students, picks the id column and parses each row. It then attaches notes from the
// rest of the file and forms teams. The `entry` column names the student's file or folder among the
// submissions.
import { distance } from 'fastest-levenshtein';
import { ClassInputError } from '../common/class-input-error.ts';
import {
  findScoreColumns,
  isCanvasMetadataRow,
  isExcusedScore,
  isTestStudent,
} from '../tables/canvas-gradebook.ts';
import {
  type ColumnKind,
  findColumn,
  getColumnKind,
  identityKinds,
} from '../tables/column-kinds.ts';
import type { TableRow } from '../tables/table.ts';
import { calculateAdvice } from '../tables/workbook.ts';
import { Answers } from './answers.ts';
import { createWorksheetParser, type WorksheetRow, worksheetSource } from './moodle-worksheet.ts';
import { type DateRules, parseDateTime } from './parse-date-time.ts';
import { parseDurationOrDate } from './parse-extension.ts';
import {
  isBlankValue,
  isCaption,
  isColumnMetadataRow,
  isTotalsRow,
  parseExcusedCell,
  parseId,
  stripParticipantPrefix,
} from './roster-cells.ts';
import { attachRosterExtras, type RosterExtras } from './roster-extras.ts';
import {
  isIdColumn,
  isIdOrNameColumn,
  type RosterTable,
  readRosterTable,
} from './roster-header.ts';
import type { RosterLearner } from './roster-learner.ts';
import { classifyColumns, createGroupParser, RosterRow } from './roster-row.ts';
import { findRosterSheet, type RosterFile } from './roster-sheet.ts';
import { formTeams } from './roster-teams.ts';

/**
 * A near miss of one of these headers is an error. Otherwise the column would be silently ignored,
 * since its values alone may not show what it means.
 */
const standardColumns = [
  'id',
  'name',
  'email',
  'group',
  'extension',
  'submitted',
  'entry',
  'excused',
  'section',
];

/** The parts of an assignment that a roster's meaning depends on. */
export type RosterRules = DateRules & { readonly title?: string };

/** Reads the roster in a text file or a workbook. Throws ClassInputError. */
export async function readRoster(
  file: RosterFile,
  rules: RosterRules,
  answers?: Answers,
): Promise<RosterLearner[]> {
  const sheet = await findRosterSheet(file);
  return parseRoster(sheet.text, sheet.path, rules, answers, sheet);
}

/**
 * Parses a roster, or an LMS gradebook used as one. In a Canvas gradebook, `title` selects the
 * column that marks students as excused. Times without an offset are read in `timeZone` or the
 * deadline's offset, and times written by Moodle in `clockZone`. Throws a ClassInputError that names
 * the line, the value and the fix.
 */
export function parseRoster(
  text: string,
  path: string,
  { title, timeZone = null, clockZone = timeZone, dueMs = null }: RosterRules = {},
  answers = new Answers(),
  { prose = [], ...extras }: RosterExtras = {},
): RosterLearner[] {
  const table = readRosterTable(Buffer.from(text), path);
  rejectMisspelledHeaders(table, answers);
  const { rows, captions } = listLearnerRows(table);
  rejectUncalculatedIds(table, extras);
  const idColumn = chooseIdColumn(table, rows);
  if (rows.length === 0)
    throw new ClassInputError(`${path} has a header but no students.`, 'Export it again.');
  const scores = title === undefined ? [] : findScoreColumns(table.header, title);
  const lineById = new Map<string, number>();
  const parseWorksheetRow = createWorksheetParser({ ...table, rows }, clockZone, dueMs);
  const header = classifyColumns(table.header, rows, answers, title);
  const parseGroup = createGroupParser(header, rows);
  const rules = { timeZone, clockZone, dueMs };
  const learners = rows.map(({ line, cells }) => {
    const where = `${path}, line ${line}`;
    const id = stripParticipantPrefix(parseId(cells[idColumn]!, where));
    if (id === '')
      throw new ClassInputError(
        `${where}: the id is empty in the row "${cells.filter(Boolean).join(', ')}".`,
        `Fill in the "${table.header[idColumn]}" column, or delete the row if it isn't a student.`,
      );
    if (lineById.has(id))
      throw new ClassInputError(
        `${where}: the id "${id}" already appears on line ${lineById.get(id)}.`,
        'Keep only one of the two rows.',
      );
    lineById.set(id, line);
    const excused = scores.some((index) => isExcusedScore(cells[index]!));
    const row = new RosterRow(header, cells, where);
    const moodle = parseWorksheetRow(cells);
    return { ...toRosterLearner(id, row, { excused, rules, moodle }), ...parseGroup(cells) };
  });
  const allExtras = { ...extras, prose: [...table.above, ...captions, ...prose] };
  return formTeams(
    attachRosterExtras(learners, { header: table.header, rows }, allExtras, answers),
    answers,
  );
}

/**
 * Separates student rows from the extra rows in gradebooks and printed lists: remarks, totals,
 * repeated headers and captions.
 */
export function listLearnerRows({ header, rows }: RosterTable): {
  rows: TableRow[];
  captions: string[];
} {
  const getIdentityCells = ({ cells }: TableRow) =>
    cells.filter((_, index) => isIdOrNameColumn(header[index]!));
  const candidates = rows.filter(
    (row) =>
      !isCanvasMetadataRow(row.cells) &&
      !isTestStudent(getIdentityCells(row), header) &&
      !isColumnMetadataRow(row.cells, getIdentityCells(row)) &&
      !row.cells.every((cell, index) => cell === header[index]) &&
      !row.cells.every((cell) => /^[-–—]*$/.test(cell)),
  );
  const hasGradingData = ({ cells }: TableRow) => {
    const kind = getColumnKind(header[cells.findIndex(Boolean)]!);
    return kind === 'extension' || kind === 'submitted' || kind === 'excused' || kind === 'entry';
  };
  const isLearner = (row: TableRow) =>
    getIdentityCells(row).some((cell) => cell !== '' && !isCaption(cell)) &&
    !isTotalsRow(row.cells);
  const last = candidates.findLastIndex((row) => isLearner(row) || hasGradingData(row));
  const isHeading = (row: TableRow) =>
    !row.cells.slice(1).some(Boolean) && !isIdOrNameColumn(header[0]!) && !hasGradingData(row);
  const captions = candidates.filter((row, index) => (last >= 0 && index > last) || isHeading(row));
  return {
    rows: candidates.filter((row) => !captions.includes(row)),
    captions: captions.map(({ cells }) => cells.filter(Boolean).join(', ')),
  };
}

/**
 * Rejects ids or headers that are formulas without a stored result, because every later message
 * would be misleading.
 */
function rejectUncalculatedIds(
  { header, rows, path }: RosterTable,
  { annotations }: RosterExtras,
): void {
  const hasIdentity = header.some(isIdColumn);
  const formula = annotations?.find(
    ({ kind, column, line }) =>
      kind === 'uncalculated' &&
      (!hasIdentity ||
        isIdOrNameColumn(header[column] ?? '') ||
        (header[column] === '' && line < (rows[0]?.line ?? 0))),
  );
  if (!formula) return;
  throw new ClassInputError(
    `${path}: cell ${formula.address} has the formula ${formula.text}, but no result is stored for it.`,
    calculateAdvice,
  );
}

/** The inputs for a student that don't come from the standard columns. */
interface RowContext {
  readonly excused: boolean;
  readonly rules: DateRules;
  readonly moodle: WorksheetRow;
}

function toRosterLearner(
  id: string,
  row: RosterRow,
  { excused, rules, moodle }: RowContext,
): Omit<RosterLearner, 'group'> {
  const { where } = row;
  const unparsedCells = row.listUnparsedCells(moodle);
  const submitted = row.get('submitted');
  const extension = row.get('extension');
  const accounts = row.getAccounts();
  const logins = identityKinds.flatMap((kind) =>
    row.getAll(kind).map((text) => parseId(text, where)),
  );
  return {
    id,
    name: getFullName(row).replace(/\s+/g, ' ') || id,
    email: row.get('email'),
    extension: isBlankValue(extension)
      ? moodle.extension
      : parseDurationOrDate(extension, `${where}: extension`, rules),
    submittedMs: isBlankValue(submitted)
      ? moodle.submittedMs
      : parseDateTime(submitted, `${where}: submitted`, rules),
    ...((moodle.submittedMs ?? moodle.extension) !== null && {
      sources: {
        ...(isBlankValue(submitted) && { submittedMs: worksheetSource }),
        ...(isBlankValue(extension) && { extension: worksheetSource }),
      },
    }),
    ...(isBlankValue(submitted) && moodle.submittedMs !== null && { hasWorksheetTime: true }),
    entry: row.get('entry') || id,
    excused: excused || parseExcusedCell(row.get('excused'), where),
    section: row.get('section'),
    logins: [...new Set([id, ...logins.map(stripParticipantPrefix)])],
    ...(accounts.length > 0 && { accounts }),
    ...(unparsedCells.length > 0 && { unparsedCells: Object.fromEntries(unparsedCells) }),
  };
}

/**
 * Builds the full name from one column or several. If there's a first name column, "Name" is the
 * last name.
 */
function getFullName(row: RosterRow): string {
  const fullName = row.get('name');
  const first = row.get('firstName');
  const last = row.getAll('lastName');
  if (fullName && (last.length > 0 || fullName.includes(first))) return fullName;
  return [first, ...last, fullName].filter(Boolean).join(' ');
}

/**
 * Picks the column that identifies students: "id", or else the first id-like column with no empty
 * cells.
 */
function chooseIdColumn({ header, path }: RosterTable, rows: readonly TableRow[]): number {
  const idColumns = identityKinds
    .map((kind) => findColumn(header, kind))
    .filter((index) => index >= 0);
  if (idColumns.length === 0)
    throw new ClassInputError(
      `${path} has no "id" column, only ${header.join(', ')}.`,
      `Use "id" as the header of the column that identifies students. Other recognized columns are ${standardColumns.slice(1).join(', ')}.`,
    );
  if (getColumnKind(header[idColumns[0]!]!) === 'id') return idColumns[0]!;
  return idColumns.find((index) => rows.every(({ cells }) => cells[index] !== '')) ?? idColumns[0]!;
}

/** Rejects misspelled headers, because an overlooked "extention" would cost a student points. */
function rejectMisspelledHeaders({ header, path }: RosterTable, answers: Answers): void {
  const presentKinds = new Set(header.map(getColumnKind));
  for (const name of header) {
    if (getColumnKind(name) || answers.has(name)) continue;
    const suggestion = standardColumns.find(
      (column) =>
        column.length > 4 &&
        !presentKinds.has(column as ColumnKind) &&
        distance(column, name.toLowerCase()) <= (column.length > 6 ? 2 : 1),
    );
    if (suggestion)
      throw new ClassInputError(
        `${path} has an unrecognized column "${name}". Did you mean "${suggestion}"?`,
        `If so, rename the column to "${suggestion}". If not, give it a clearly different name.`,
      );
  }
}
