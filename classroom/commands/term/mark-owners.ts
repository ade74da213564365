// Decides whose mark each row of a table is. A gradebook's columns each hold one kind of
// identifier, which `findRows` relies on. A table that was typed by hand can name each student in
// another way, so the remaining rows are read like the student in a command.

import {
  fitsLearner,
  listMatchingLearners,
  suggestLearners,
} from '../../authors/matching/resolve-learner.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { findColumn, getColumnKind, identityKinds } from '../../inputs/tables/column-kinds.ts';
import type { Table } from '../../inputs/tables/table.ts';
import { findRows, noStudentsError } from '../../outputs/export/lms-table/find-rows.ts';
import type { KnownNames } from '../../store/known-names.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { withUniqueIds } from './export-term.ts';
import { findTeamOwner } from './mark-teams.ts';
import type { Term } from './term.ts';

/**
 * A row's student, or why it has none. `shortName` is set if it only has part of their name. A team's
 * row has all its `members`, of whom `learner` is the first.
 */
export type MarkOwner =
  | {
      readonly learner: StoredLearner;
      readonly shortName?: string;
      readonly members?: readonly StoredLearner[];
    }
  | { readonly learner?: undefined; readonly shortName?: undefined; readonly problem: string };

type Student = StoredLearner & KnownNames & { readonly learner: StoredLearner };

/**
 * Returns the columns that name students, and each row's owner. Throws ClassInputError if no
 * column does.
 */
export function findMarkOwners(
  term: Term,
  table: Table,
  markColumn: number,
): { columns: number[]; owners: MarkOwner[] } {
  const { rows } = withUniqueIds(term);
  const students = rows.map((row, index): Student => {
    return { ...row.learner, ...row.names, learner: term.rows[index]!.learner };
  });
  // A team's number may equal a student's id.
  const teamColumn = findColumn(table.header, 'group');
  const withoutTeams = {
    ...table,
    rows: table.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell, column) => (column === teamColumn ? '' : cell)),
    })),
  };
  const found = findRows(students, withoutTeams, markColumn);
  const candidates = new Map<number, Student[]>();
  for (const student of students) {
    for (const row of found.rows.get(student.id) ?? [])
      candidates.getOrInsert(row, []).push(student);
  }
  const labeled = listLabeledColumns(table);
  const columns = [...new Set(found.rows.size > 0 ? found.columns : labeled)];
  if (columns.length === 0) columns.push(...findNameColumn(students, withoutTeams, term));
  if (columns.length === 0 && teamColumn < 0) throw noStudentsError(students, table);
  const hasIds = columns.some((column) =>
    identityKinds.includes(getColumnKind(table.header[column]!)!),
  );
  const owners = table.rows.map(({ cells }, index): MarkOwner => {
    const known = candidates.get(index) ?? [];
    const read = (some: number[]) => some.flatMap((column) => cells[column] || []).join(', ');
    const text = read(columns) || read(labeled);
    const team = cells[teamColumn];
    if (!text && team) return resolveTeam(team, students, term);
    // Among names, "Wei" is a first name, even if one of two Weis has the address wei@.
    if (!hasIds && /^\p{L}+$/u.test(text)) return resolveOwner(text, [], students, term);
    if (known.length === 1 && !found.ambiguous.has(index)) return known[0]!;
    return resolveOwner(text, known, students, term);
  });
  return { columns: columns.length > 0 ? columns : [teamColumn], owners };
}

/** A student who works alone may be listed among the teams, but a number is always a team's. */
function resolveTeam(text: string, students: readonly Student[], term: Term): MarkOwner {
  const team = findTeamOwner(term, text);
  if (!team && /\p{L}/u.test(text)) return resolveOwner(text, [], students, term);
  return (
    team ?? { problem: 'no team in these weeks has this name. Correct it, or remove the row.' }
  );
}

function resolveOwner(
  text: string,
  known: readonly Student[],
  students: readonly Student[],
  term: Term,
): MarkOwner {
  // In a term, one student's id can be another's from an earlier week, so neither takes priority.
  const matches =
    known.length > 1 ? known.filter((one) => fitsLearner(one, text)) : match(students, text);
  if (matches.length === 1) {
    const { learner } = matches[0]!;
    const isFull =
      known.length > 0 || /[\d@]/.test(text) || [learner.name, learner.id].includes(text);
    return isFull ? { learner } : { learner, shortName: text };
  }
  const possible = (matches.length > 0 ? matches : known).map(formatLearnerName);
  if (possible.length === 0)
    return (
      findTeamOwner(term, text) ?? {
        problem: `no student or team in these weeks matches the row. ${suggestLearners(students, text)}Correct the id or name, or remove the row.`,
      }
    );
  const fix =
    term.questions.length > 0
      ? 'Run the command without this table, and answer its questions first.'
      : "Give it one student's id, and a name that agrees.";
  return {
    problem: `it's unclear whose row this is. It could be ${possible.join(' or ')}. ${fix}`,
  };
}

function listLabeledColumns({ header }: Table): number[] {
  return [...header.keys()].filter((column) => {
    const kind = getColumnKind(header[column]!);
    return kind && (identityKinds.includes(kind) || /name$/i.test(kind));
  });
}

/** Without a known header, only one column may have names. A second could be the examiner's. */
function findNameColumn(
  students: readonly Student[],
  { header, rows }: Table,
  term: Term,
): number[] {
  const listColumns = (isName: (cell: string) => unknown): number[] =>
    [...header.keys()].filter((one) =>
      rows.some(({ cells }) => /\p{L}/u.test(cells[one]!) && isName(cells[one]!)),
    );
  const ofStudents = listColumns((cell) => match(students, cell).length > 0);
  const hasTeamColumn = findColumn(header, 'group') >= 0;
  const columns =
    ofStudents.length > 0 || hasTeamColumn
      ? ofStudents
      : listColumns((cell) => findTeamOwner(term, cell));
  return columns.length === 1 ? columns : [];
}

function match(students: readonly Student[], text: string): Student[] {
  return listMatchingLearners(students, (student) => student, text);
}
