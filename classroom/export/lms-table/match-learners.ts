import { ClassInputError } from '../../assignment/class-input-error.ts';
import { stripParticipantPrefix } from '../../assignment/roster-cells.ts';
import type { GradebookRow } from '../../gradebook/gradebook.ts';
import { couldBeSamePerson } from '../../matching/name-words.ts';
import type { KnownNames } from '../../people/known-names.ts';
import { type ColumnKind, getColumnKind, identityKinds } from '../../tables/column-kinds.ts';
import { createNameFinder, isSameName } from '../../tables/name-finder.ts';
import type { Table } from '../../tables/table.ts';
import type { Obstacle } from './grade-problems.ts';
import type { TableFile } from './table-file.ts';

/** A gradebook row with the student's identifiers from the roster. */
interface NamedRow {
  readonly row: GradebookRow;
  readonly names: KnownNames;
}

/** The result of matching a class to the rows of an LMS table. */
export interface LearnerMatches {
  /** Students by table row index. */
  readonly learners: ReadonlyMap<number, GradebookRow>;
  readonly unmatched: readonly { readonly row: GradebookRow; readonly obstacle: Obstacle }[];
  readonly remarks: readonly string[];
}

const obstacles = {
  duplicated: {
    reason: 'Skipped because they appear in several rows',
    fix: 'Keep one row for each student.',
  },
  misnamed: {
    reason: 'Skipped because the row with their id has a different name',
    fix: 'Correct their id or name in the roster, then run class grade again.',
  },
  unclear: {
    reason: 'Skipped because a row has their name, but not their id',
    fix: "If it's their row, add its login or email address to the roster, then run class grade again.",
  },
  // The platform decides who is enrolled, and its table may cover only one section.
  missing: {
    reason: 'Not in the table',
    fix: "If they're still enrolled, download the table again with all sections and groups.",
    isExpected: true,
  },
} as const satisfies Record<string, Obstacle>;

/**
 * Finds the class's students in an LMS table. Uses the id column with the most matches, and falls
 * back to another only for empty cells, so that ids from different systems aren't confused. Names
 * are only used if no ids match. Throws ClassInputError if no one is found.
 */
export function matchLearners(
  rows: readonly GradebookRow[],
  { getNames, others = [] }: TableFile,
  table: Table,
  rowIndexes: readonly number[],
): LearnerMatches {
  const namedRows = [...rows, ...others].map((row) => ({ row, names: getNames(row.learner) }));
  const byId = matchIds(namedRows, table, rowIndexes);
  const namedByRow = new Map(namedRows.map((named) => [named.row, named]));
  const nameMismatches = byId.filter(([rowIndex, row]) =>
    hasDifferentName(namedByRow.get(row)!, table, rowIndex),
  );
  const matches =
    byId.length > 0
      ? byId.filter((match) => !nameMismatches.includes(match))
      : matchNames(namedRows, table, rowIndexes);
  if (matches.length === 0) throw noMatchError(namedRows, table, rowIndexes);
  const rowCounts = new Map<GradebookRow, number>();
  for (const [, row] of matches) rowCounts.set(row, (rowCounts.get(row) ?? 0) + 1);
  const taken = new Set(matches.map(([rowIndex]) => rowIndex));
  const freeNames = rowIndexes
    .filter((rowIndex) => !taken.has(rowIndex))
    .map((rowIndex) => getNameAndSection(table, rowIndex).name);
  const findByName = createNameFinder(freeNames, (name) => [name]);
  const explain = (row: GradebookRow): Obstacle => {
    if (rowCounts.has(row)) return obstacles.duplicated;
    if (nameMismatches.some(([, misnamed]) => misnamed === row)) return obstacles.misnamed;
    return findByName(toFirstLast(row.learner.name)).length > 0
      ? obstacles.unclear
      : obstacles.missing;
  };
  return {
    learners: new Map(
      matches.filter(([, row]) => rowCounts.get(row) === 1 && !others.includes(row)),
    ),
    unmatched: rows
      .filter((row) => rowCounts.get(row) !== 1)
      .map((row) => ({ row, obstacle: explain(row) })),
    remarks:
      byId.length > 0
        ? []
        : [
            `Students were matched by name only, because ${table.path} and the class have no ids in common.`,
          ],
  };
}

type RowPairs = (readonly [place: number, row: GradebookRow])[];

function matchIds(
  namedRows: readonly NamedRow[],
  table: Table,
  rowIndexes: readonly number[],
): RowPairs {
  const find = createNameFinder(namedRows, ({ names }) => names.logins);
  const getCell = (rowIndex: number, column: number) => table.rows[rowIndex]!.cells[column]!;
  const columns = table.header
    .flatMap((name, column) => (identityKinds.includes(getColumnKind(name)!) ? [column] : []))
    .map((column) => {
      const found = rowIndexes.map((rowIndex) => {
        const candidates = find(stripParticipantPrefix(getCell(rowIndex, column))).filter(
          (named, _, all) => all.length === 1 || !hasDifferentName(named, table, rowIndex),
        );
        return candidates.length === 1 ? candidates[0]!.row : null;
      });
      return { column, found, hits: found.filter(Boolean).length };
    })
    .filter(({ hits }) => hits > 0)
    .sort((a, b) => b.hits - a.hits);
  rejectTie(table, columns);
  return rowIndexes.flatMap((rowIndex, index) => {
    const row = columns.find(({ column }) => getCell(rowIndex, column) !== '')?.found[index];
    return row ? [[rowIndex, row] as const] : [];
  });
}

interface IdColumn {
  readonly column: number;
  readonly found: readonly (GradebookRow | null)[];
  readonly hits: number;
}

/**
 * Throws if the two best id columns match equally many students but disagree about who is in a row.
 */
function rejectTie({ header, path }: Table, [first, second]: readonly IdColumn[]): void {
  if (!first || !second || first.hits > second.hits) return;
  const disagree = first.found.some((row, index) => {
    const other = second.found[index];
    return row && other && row !== other;
  });
  if (disagree)
    throw new ClassInputError(
      `The class's ids match both the "${header[first.column]}" and "${header[second.column]}" columns of ${path}, but the two columns point to different students.`,
      'Add a "login" or "email" column to the roster, then run class grade again.',
    );
}

/** Matches by name, if the name is unique. Sections must also match if both sides have one. */
function matchNames(
  namedRows: readonly NamedRow[],
  table: Table,
  rowIndexes: readonly number[],
): RowPairs {
  const learners = namedRows.map(({ row, names }) => {
    return { row, name: toFirstLast(row.learner.name), section: names.section };
  });
  const tableRows = rowIndexes.map((rowIndex) => ({
    place: rowIndex,
    ...getNameAndSection(table, rowIndex),
  }));
  const isSame = (a: { name: string; section: string }, b: { name: string; section: string }) =>
    a.name !== '' &&
    isSameName(a.name, b.name) &&
    (a.section === '' || b.section === '' || isSameName(a.section, b.section));
  return tableRows.flatMap((tableRow) => {
    const [learner, ...others] = learners.filter((candidate) => isSame(candidate, tableRow));
    const isUnique =
      learner &&
      others.length === 0 &&
      tableRows.filter((candidate) => isSame(learner, candidate)).length === 1;
    return isUnique ? [[tableRow.place, learner.row] as const] : [];
  });
}

/**
 * Returns whether the row has someone else's name. Ids can match by coincidence, for example across
 * systems.
 */
function hasDifferentName(
  { row: { learner }, names }: NamedRow,
  table: Table,
  rowIndex: number,
): boolean {
  const { name } = getNameAndSection(table, rowIndex);
  const { aliases = [learner.name] } = names;
  return learner.name !== learner.id && !aliases.some((alias) => couldBeSamePerson(name, alias));
}

function getNameAndSection({ header, rows }: Table, rowIndex: number) {
  const cell = (kind: ColumnKind) =>
    rows[rowIndex]!.cells[header.findIndex((name) => getColumnKind(name) === kind)] ?? '';
  const name = cell('name') || `${cell('firstName')} ${cell('lastName')}`;
  return { name: toFirstLast(name), section: cell('section') };
}

/** Converts `Lee, Ann` to `Ann Lee`. */
function toFirstLast(name: string): string {
  const [last, first, ...others] = name.split(',').map((part) => part.trim());
  return first && others.length === 0 ? `${first} ${last}` : name;
}

function noMatchError(
  namedRows: readonly NamedRow[],
  { path, header, rows }: Table,
  rowIndexes: readonly number[],
): ClassInputError {
  const first = rows[rowIndexes[0] ?? -1];
  const column = header.findIndex((name) => identityKinds.includes(getColumnKind(name)!));
  const tableExample = first
    ? `, whose first student is "${first.cells[Math.max(0, column)]}"`
    : '';
  const classExample = namedRows[0]
    ? ` The first student in the class is "${namedRows[0].row.learner.id}".`
    : '';
  return new ClassInputError(
    `No student from this class appears in ${path}${tableExample}.${classExample}`,
    'Is this export from the same course? If so, add a "login" or "number" column to the roster with the identifiers that the file uses, then run class grade again.',
  );
}
