import { stripParticipantPrefix } from '../../../inputs/assignment/roster-cells.ts';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { formatNameList } from '../../../inputs/common/format-name-list.ts';
import { isTestStudent } from '../../../inputs/tables/canvas-gradebook.ts';
import {
  type ColumnKind,
  findColumn,
  getColumnKind,
  identityKinds,
} from '../../../inputs/tables/column-kinds.ts';
import { createNameFinder, isSameName } from '../../../inputs/tables/name-finder.ts';
import type { Table } from '../../../inputs/tables/table.ts';
import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import { isSomeoneElse } from '../../../store/known-names.ts';
import { duplicatedRows, type Obstacle } from './grade-problems.ts';
import { listStudents, type Student, type TableFile } from './table-file.ts';

/** A person as the table lists them. */
interface Listing {
  readonly rowIndex: number;
  readonly cells: readonly string[];
  readonly name: string;
  readonly section: string;
}

type Match = readonly [Listing, Student];

/** The result of matching a class to the rows of an LMS table. */
export interface LearnerMatches {
  /** Students by table row index. */
  readonly learners: ReadonlyMap<number, GradebookRow>;
  readonly unmatched: readonly { readonly row: GradebookRow; readonly obstacle: Obstacle }[];
  readonly remarks: readonly string[];
}

const obstacles = {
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
  file: TableFile,
  table: Table,
  isMetadataRow: (cells: readonly string[]) => boolean = () => false,
): LearnerMatches {
  const students = listStudents(rows, file);
  const listings = readListings(table).filter(({ cells }) => !isMetadataRow(cells));
  const byId = matchIds(students, listings, table);
  const matches =
    byId.length > 0
      ? byId.filter(([{ name }, student]) => !isSomeoneElse(name, student))
      : matchNames(students, listings);
  if (matches.length === 0) throw noMatchError(students, listings, table);
  const byRow = Map.groupBy(matches, ([, { row }]) => row);
  const taken = new Set(matches.map(([listing]) => listing));
  const free = listings.filter((listing) => !taken.has(listing));
  const findByName = createNameFinder(free, ({ name }) => [name]);
  const explain = (row: GradebookRow): Obstacle => {
    if (byRow.has(row)) return duplicatedRows;
    if (byId.some(([, student]) => student.row === row)) return obstacles.misnamed;
    return findByName(toFirstLast(row.learner.name)).length > 0
      ? obstacles.unclear
      : obstacles.missing;
  };
  const hasOneRow = (row: GradebookRow) => byRow.get(row)?.length === 1;
  const usable = matches.filter(([, { row }]) => hasOneRow(row) && !file.others?.includes(row));
  const byNameOnly = `Students were matched by name only, because ${table.path} and the class have no ids in common.`;
  return {
    learners: new Map(usable.map(([{ rowIndex }, { row }]) => [rowIndex, row])),
    unmatched: rows
      .filter((row) => !hasOneRow(row))
      .map((row) => ({ row, obstacle: explain(row) })),
    remarks: [
      ...(byId.length > 0 ? [] : [byNameOnly]),
      ...describeMissingRoster(rows, free, table),
    ],
  };
}

/** Without a roster, the class only has the students who uploaded something themselves. */
function describeMissingRoster(
  rows: readonly GradebookRow[],
  free: readonly Listing[],
  { header }: Table,
): string[] {
  const names = free.flatMap(({ name }) => (isTestStudent([name], header) ? [] : name || []));
  if (names.length === 0 || rows.some(({ learner }) => learner.inRoster)) return [];
  return [
    `These students get no grade, because the class has no roster: ${formatNameList(names)}. To include teammates and those who submitted nothing, run \`class grade\` again with --roster.`,
  ];
}

function readListings({ header, rows }: Table): Listing[] {
  return rows.map(({ cells }, rowIndex) => {
    const cell = (kind: ColumnKind) => cells[findColumn(header, kind)] ?? '';
    const name = toFirstLast(cell('name') || `${cell('firstName')} ${cell('lastName')}`);
    return { rowIndex, cells, name, section: cell('section') };
  });
}

function matchIds(
  students: readonly Student[],
  listings: readonly Listing[],
  table: Table,
): Match[] {
  const find = createNameFinder(students, ({ logins }) => logins);
  const columns = listIdColumns(table)
    .map((column) => {
      const found = listings.map(({ cells, name }) => {
        const candidates = find(stripParticipantPrefix(cells[column]!)).filter(
          (student, _, all) => all.length === 1 || !isSomeoneElse(name, student),
        );
        return candidates.length === 1 ? candidates[0]! : null;
      });
      return { column, found, hits: found.filter(Boolean).length };
    })
    .filter(({ hits }) => hits > 0)
    .sort((a, b) => b.hits - a.hits);
  rejectTie(table, columns);
  return listings.flatMap((listing, index): Match[] => {
    const student = columns.find(({ column }) => listing.cells[column] !== '')?.found[index];
    return student ? [[listing, student]] : [];
  });
}

function listIdColumns({ header }: Table): number[] {
  return [...header.keys()].filter((index) =>
    identityKinds.includes(getColumnKind(header[index]!)!),
  );
}

interface IdColumn {
  readonly column: number;
  readonly found: readonly (Student | null)[];
  readonly hits: number;
}

/**
 * Throws if the two best id columns match equally many students but disagree about who is in a row.
 */
function rejectTie({ header, path }: Table, [first, second]: readonly IdColumn[]): void {
  if (!first || !second || first.hits > second.hits) return;
  const disagree = first.found.some((student, index) => {
    const other = second.found[index];
    return student && other && student !== other;
  });
  if (disagree)
    throw new ClassInputError(
      `The class's ids match both the "${header[first.column]}" and "${header[second.column]}" columns of ${path}, but the two columns point to different students.`,
      'Add a "login" or "email" column to the roster, then run class grade again.',
    );
}

/** Matches by name, if the name is unique. Sections must also match if both sides have one. */
function matchNames(students: readonly Student[], listings: readonly Listing[]): Match[] {
  const fits = ({ name, section }: Listing, student: Student) =>
    student.name !== '' &&
    isSameName(name, toFirstLast(student.name)) &&
    (section === '' || student.section === '' || isSameName(section, student.section));
  return listings.flatMap((listing): Match[] => {
    const [student, ...others] = students.filter((candidate) => fits(listing, candidate));
    if (!student || others.length > 0) return [];
    return listings.filter((other) => fits(other, student)).length === 1
      ? [[listing, student]]
      : [];
  });
}

/** Converts `Lee, Ann` to `Ann Lee`. */
function toFirstLast(name: string): string {
  const [last, first, ...others] = name.split(',').map((part) => part.trim());
  return first && others.length === 0 ? `${first} ${last}` : name;
}

function noMatchError(
  [student]: readonly Student[],
  [listing]: readonly Listing[],
  table: Table,
): ClassInputError {
  const [column = 0] = listIdColumns(table);
  const tableExample = listing ? `, whose first student is "${listing.cells[column]}"` : '';
  const classExample = student ? ` The first student in the class is "${student.id}".` : '';
  return new ClassInputError(
    `No student from this class appears in ${table.path}${tableExample}.${classExample}`,
    'Is this export from the same course? If so, add a "login" or "number" column to the roster with the identifiers that the file uses, then run class grade again.',
  );
}
