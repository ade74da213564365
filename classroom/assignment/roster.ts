import { distance } from 'fastest-levenshtein';
import { isCanvasRemark, isTestStudent, scoreColumns } from '../tables/canvas-gradebook.ts';
import { type ColumnKind, findColumn, identities, kindOfColumn } from '../tables/column-kinds.ts';
import type { TableRow } from '../tables/table.ts';
import { calculateAdvice } from '../tables/workbook.ts';
import { Answers } from './answers.ts';
import { ClassInputError } from './class-input-error.ts';
import { createWorksheetParser, type WorksheetRow } from './moodle-worksheet.ts';
import {
  isBlankValue,
  isCaption,
  isColumnMetadataRow,
  isTotalsRow,
  parseExcusedCell,
  parseExtensionCell,
  parseId,
  stripParticipantPrefix,
} from './roster-cells.ts';
import { attachRosterExtras, type RosterExtras } from './roster-extras.ts';
import { isIdOrNameColumn, type RosterTable, readRosterTable } from './roster-header.ts';
import type { RosterLearner } from './roster-learner.ts';
import { classifyColumns, createGroupParser, RosterRow } from './roster-row.ts';
import { formTeams } from './roster-teams.ts';
import { parseWhen } from './when.ts';

/** A misspelled one of these is refused, because cells do not show that they are an entry or an excuse. */
const columns = [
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

/** What else a roster is read with. */
interface RosterSetting extends RosterExtras {
  readonly answers?: Answers;
  readonly dueMs?: number | null;
}

/**
 * Reads a roster, or a school system's gradebook as one; there, `title` finds those whom Canvas excuses from the assignment.
 * Times without an offset are read in `timeZone`, and those that Moodle wrote in `clockZone`, where its clocks are. Throws
 * ClassInputError that names line, value and remedy.
 */
export function parseRoster(
  text: string | Uint8Array,
  path: string,
  timeZone: string | null = null,
  title?: string,
  clockZone: string | null = timeZone,
  { answers = new Answers(), dueMs = null, prose = [], ...asides }: RosterSetting = {},
): RosterLearner[] {
  const bytes = typeof text === 'string' ? Buffer.from(text) : text;
  const table = readRosterTable(bytes, path);
  refuseMisspelled(table, answers);
  const { rows, captions } = listLearnerRows(table);
  refuseUncalculatedIds(table, asides);
  const identity = chooseIdentity(table, rows);
  if (rows.length === 0)
    throw new ClassInputError(`${path} has a header but no students.`, 'Export it again.');
  const scores = title === undefined ? [] : scoreColumns(table.header, title);
  const seen = new Map<string, number>();
  const readWorksheet = createWorksheetParser({ ...table, rows }, clockZone, dueMs);
  const header = classifyColumns(table.header, rows, answers);
  const groupOf = createGroupParser(header, rows);
  const learners = rows.map(({ line, cells }) => {
    const where = `${path}, line ${line}`;
    const id = stripParticipantPrefix(parseId(cells[identity]!, where));
    if (id === '')
      throw new ClassInputError(
        `${where}: the id is empty in the row "${cells.filter(Boolean).join(', ')}".`,
        `Fill in the "${table.header[identity]}" column, or delete the row if it isn't a student.`,
      );
    if (seen.has(id))
      throw new ClassInputError(
        `${where}: the id "${id}" already appears on line ${seen.get(id)}.`,
        'Keep only one of the two rows.',
      );
    seen.set(id, line);
    const excused = scores.some((index) => /^ex$/i.test(cells[index]!));
    const row = new RosterRow(header, cells, where);
    const moodle = readWorksheet(cells);
    return { ...describeLearner(id, row, { excused, timeZone, moodle }), ...groupOf(cells) };
  });
  const around = { ...asides, prose: [...table.above, ...captions, ...prose] };
  return formTeams(
    attachRosterExtras(learners, { header: table.header, rows }, around, answers),
    answers,
  );
}

/** Separates the learners from the rows that gradebooks and printed lists add: remarks, sums, repeated headers and captions. */
function listLearnerRows({ header, rows }: RosterTable): { rows: TableRow[]; captions: string[] } {
  const personalCells = ({ cells }: TableRow) =>
    cells.filter((_, index) => isIdOrNameColumn(header[index]!));
  const kept = rows.filter(
    (row) =>
      !isCanvasRemark(row.cells) &&
      !isTestStudent(personalCells(row), header) &&
      !isColumnMetadataRow(row.cells, personalCells(row)) &&
      !row.cells.every((cell, index) => cell === header[index]) &&
      !row.cells.every((cell) => /^[-–—]*$/.test(cell)),
  );
  const isData = ({ cells }: TableRow) => {
    const kind = kindOfColumn(header[cells.findIndex(Boolean)]!);
    return kind === 'extension' || kind === 'submitted' || kind === 'excused' || kind === 'entry';
  };
  const isLearner = (row: TableRow) =>
    personalCells(row).some((cell) => cell !== '' && !isCaption(cell)) && !isTotalsRow(row.cells);
  const last = kept.findLastIndex((row) => isLearner(row) || isData(row));
  const isHeading = (row: TableRow) =>
    !row.cells.slice(1).some(Boolean) && !isIdOrNameColumn(header[0]!) && !isData(row);
  const captions = kept.filter((row, index) => (last >= 0 && index > last) || isHeading(row));
  return {
    rows: kept.filter((row) => !captions.includes(row)),
    captions: captions.map(({ cells }) => cells.filter(Boolean).join(', ')),
  };
}

/** Without ids or headers, every later message would be misleading. */
function refuseUncalculatedIds(
  { header, rows, path }: RosterTable,
  { annotations }: RosterExtras,
): void {
  const hasIdentity = identities.some((kind) => findColumn(header, kind) >= 0);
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

/** What a row does not say itself. */
interface RowFacts {
  readonly excused: boolean;
  readonly timeZone: string | null;
  readonly moodle: WorksheetRow;
}

function describeLearner(
  id: string,
  row: RosterRow,
  { excused, timeZone, moodle }: RowFacts,
): Omit<RosterLearner, 'group'> {
  const { where } = row;
  const unread = row.listUnparsedCells(moodle);
  const submitted = row.get('submitted');
  const accounts = row.getAccounts();
  const logins = identities.flatMap((kind) => row.getAll(kind).map((text) => parseId(text, where)));
  return {
    id,
    name: nameOf(row).replace(/\s+/g, ' ') || id,
    email: row.get('email'),
    extension: parseExtensionCell(row.get('extension'), where, timeZone) ?? moodle.extension,
    submittedMs: isBlankValue(submitted)
      ? moodle.submittedMs
      : parseWhen(submitted, `${where}: submitted`, timeZone),
    ...((moodle.submittedMs ?? moodle.extension) !== null && {
      sources: {
        ...(isBlankValue(submitted) && { submittedMs: "Moodle's grading worksheet" }),
        ...(isBlankValue(row.get('extension')) && { extension: "Moodle's grading worksheet" }),
      },
    }),
    entry: row.get('entry') || id,
    excused: excused || parseExcusedCell(row.get('excused'), where),
    section: row.get('section'),
    logins: [...new Set([id, ...logins.map(stripParticipantPrefix)])],
    ...(accounts.length > 0 && { accounts }),
    ...(unread.length > 0 && { unparsedCells: Object.fromEntries(unread) }),
  };
}

/** One column with the whole name, or several: beside a first name, a column "Name" has the last name. */
function nameOf(row: RosterRow): string {
  const [whole, first, last] = [row.get('name'), row.get('firstName'), row.getAll('lastName')];
  if (whole && (last.length > 0 || whole.includes(first))) return whole;
  return [first, ...last, whole].filter(Boolean).join(' ');
}

/** The column that tells learners apart: "id", or else the first that no row leaves empty. */
function chooseIdentity({ header, path }: RosterTable, rows: readonly TableRow[]): number {
  const found = identities.map((kind) => findColumn(header, kind)).filter((index) => index >= 0);
  if (found.length === 0)
    throw new ClassInputError(
      `${path} has no "id" column, only ${header.join(', ')}.`,
      `Use "id" as the header of the column that identifies students. Other recognized columns are ${columns.slice(1).join(', ')}.`,
    );
  if (kindOfColumn(header[found[0]!]!) === 'id') return found[0]!;
  return found.find((index) => rows.every(({ cells }) => cells[index] !== '')) ?? found[0]!;
}

/** An overlooked "extention" would cost a learner points. */
function refuseMisspelled({ header, path }: RosterTable, answers: Answers): void {
  const known = new Set(header.map(kindOfColumn));
  for (const name of header) {
    if (kindOfColumn(name) || answers.has(name)) continue;
    const meant = columns.find(
      (column) =>
        column.length > 4 &&
        !known.has(column as ColumnKind) &&
        distance(column, name.toLowerCase()) <= (column.length > 6 ? 2 : 1),
    );
    if (meant)
      throw new ClassInputError(
        `${path} has an unrecognized column "${name}". Did you mean "${meant}"?`,
        `If so, rename the column to "${meant}". If not, give it a clearly different name.`,
      );
  }
}
