import { parseId, stripParticipantPrefix } from '../../../inputs/assignment/roster-cells.ts';
import { RosterIndex } from '../../../inputs/assignment/roster-index.ts';
import type { RosterLearner } from '../../../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { normalizeId } from '../../../inputs/common/normalize.ts';
import { findColumn, getColumnKind, identityKinds } from '../../../inputs/tables/column-kinds.ts';
import type { Table } from '../../../inputs/tables/table.ts';
import { isSomeoneElse } from '../../../store/known-names.ts';
import type { Student } from './table-file.ts';

/** The result of matching a class to a table's rows. Rows are identified by index. */
export interface RowMatches {
  /** The candidate rows for each student id. */
  readonly rows: ReadonlyMap<string, readonly number[]>;
  /** Rows whose identifiers contradict each other or match several students. */
  readonly ambiguous: ReadonlySet<number>;
  /** Rows for people who aren't in the class, with their names. */
  readonly unknown: ReadonlyMap<number, string>;
  /** The columns used to identify students. */
  readonly columns: readonly number[];
}

/**
 * A column, or a pair of columns, that may identify students. Has each row's text and the students
 * it matches.
 */
interface IdentifierSource {
  readonly kind: 'id' | 'name';
  readonly columns: readonly number[];
  /** True if the header labels it as ids or names. */
  readonly isLabeled: boolean;
  readonly texts: readonly string[];
  readonly people: readonly (readonly RosterLearner[])[];
}

export function noStudentsError(
  students: readonly { readonly id: string }[],
  table: Table,
): ClassInputError {
  return new ClassInputError(
    `No student from this class appears in ${table.path}. Its first row is: ${table.rows[0]?.cells.filter(Boolean).join(', ') ?? 'missing'}.`,
    `Is this table from the same course? It needs a column of ids (such as "${students[0]?.id}"), email addresses or full names.`,
  );
}

/**
 * Finds the class's students in any table. Every column that might hold ids, logins, email
 * addresses or names is looked up in the roster, and the columns that match enough students become
 * the identifier sources. A row belongs to a student if all of its identifiers agree, and is
 * ambiguous if they don't.
 */
export function findRows(
  students: readonly Omit<Student, 'row'>[],
  table: Table,
  gradeColumn: number,
): RowMatches {
  const index = new RosterIndex(
    students.map((student) => ({ ...student, entry: student.id, extension: null })),
  );
  const sources = chooseSources([
    ...listIdSources(index, table, gradeColumn),
    ...listNameSources(index, table),
  ]);
  const rows = new Map<string, number[]>();
  const ambiguous = new Set<number>();
  const unknown = new Map<number, string>();
  const sections = findColumn(table.header, 'section');
  for (const [rowIndex, { cells }] of table.rows.entries()) {
    const { people, isSure } = matchRow(sources, rowIndex, cells[sections] ?? '');
    for (const { id } of people) rows.getOrInsert(id, []).push(rowIndex);
    const label = sources.findLast(({ texts }) => texts[rowIndex])?.texts[rowIndex];
    if (people.length === 0 && label) unknown.set(rowIndex, label);
    if (people.length > 0 && !isSure) ambiguous.add(rowIndex);
  }
  return { rows, ambiguous, unknown, columns: sources.flatMap(({ columns }) => columns) };
}

/**
 * Returns the students that a row may refer to, using the section to break ties, and whether the
 * match is certain.
 */
function matchRow(sources: readonly IdentifierSource[], rowIndex: number, section: string) {
  const filled = sources.filter(({ texts }) => texts[rowIndex]);
  const matching = filled.filter(({ people }) => people[rowIndex]!.length > 0);
  const candidates = [...new Set(matching.flatMap(({ people }) => people[rowIndex]!))];
  const agreed = candidates.filter((person) =>
    matching.every(({ people }) => people[rowIndex]!.includes(person)),
  );
  const inSection = agreed.filter(
    (person) => section && normalizeId(person.section!) === normalizeId(section),
  );
  const people = [inSection, agreed].find(({ length }) => length > 0) ?? candidates;
  // A matching name next to an unknown id may be someone else with that name. A matching id next to
  // a different name may come from another system.
  const isContradicted = filled.some(({ kind, texts }) =>
    kind === 'id'
      ? matching.every((source) => source.kind === 'name')
      : people.some((person) => isSomeoneElse(texts[rowIndex]!, person)),
  );
  return { people, isSure: agreed.length > 0 && people.length === 1 && !isContradicted };
}

/**
 * Picks the identifier columns to trust. One with few matches probably has another system's ids.
 * One with an unknown header might be "Partner", so it's a last resort.
 */
function chooseSources(candidates: readonly IdentifierSource[]): IdentifierSource[] {
  const maxHits = Math.max(1, ...candidates.map(countMatchedStudents));
  const usable = candidates.filter((source) => {
    const hits = countMatchedStudents(source);
    const filled = source.isLabeled ? source.texts.filter(Boolean).length : maxHits;
    return hits > 0 && hits * 2 >= Math.min(maxHits, filled);
  });
  return (['id', 'name'] as const).flatMap((kind) => {
    const ofKind = usable.filter((source) => source.kind === kind);
    const labeled = ofKind.filter(({ isLabeled }) => isLabeled);
    const best = ofKind.filter((source) =>
      ofKind.every((other) => countMatchedStudents(source) >= countMatchedStudents(other)),
    );
    // Names that match no one can still show that an id belongs to someone else.
    const names = candidates.filter(
      (source) => kind === 'name' && source.kind === kind && source.isLabeled,
    );
    return [labeled, best].find(({ length }) => length > 0) ?? names.slice(0, 1);
  });
}

function countMatchedStudents({ people }: IdentifierSource): number {
  return new Set(people.flat()).size;
}

/**
 * Searches for the whole text, or else for its parts, as in `Abel, Ada (aabel)` and
 * `1025 - Ada Abel`.
 */
function findInParts(text: string, find: (part: string) => RosterLearner[]): RosterLearner[] {
  const fullMatches = find(text);
  const parts = text.split(/[()<>[\]]| [-–/] /).map((part) => part.trim());
  return fullMatches.length > 0 ? fullMatches : [...new Set(parts.flatMap(find))];
}

function listIdSources(
  index: RosterIndex,
  { header, rows, path }: Table,
  gradeColumn: number,
): IdentifierSource[] {
  return header.flatMap((name, column): IdentifierSource[] => {
    const kind = getColumnKind(name);
    const isLabeled = identityKinds.includes(kind!);
    if (column === gradeColumn || (kind && kind !== 'name' && !isLabeled)) return [];
    const find = (part: string) => {
      // A small number is a score or a row number.
      if (!isLabeled && /^\d(?:[.,]\d+)?e\+?\d+$|^(?:\d\d?|100)(?:[.,]0)?$/i.test(part)) return [];
      return findId(index, stripParticipantPrefix(parseId(part, `${path}, column "${name}"`)));
    };
    const texts = rows.map(({ cells }) => cells[column]!);
    const people = texts.map((text) => findInParts(text, find));
    return [{ kind: 'id', columns: [column], isLabeled, texts, people }];
  });
}

function findId(index: RosterIndex, id: string): RosterLearner[] {
  const asLogin = [...index.fuzzyIds.find(id.replace(/@.*/, ''))].filter(({ email }) => !email);
  const lookups = [index.ids.find(id), index.fuzzyIds.find(id), index.mailboxes.find(id), asLogin];
  return lookups.map((people) => [...people]).find(({ length }) => length > 0) ?? [];
}

/** Lists the possible name columns. A name is either in one column or split across two. */
function listNameSources(index: RosterIndex, { header, rows }: Table): IdentifierSource[] {
  const kinds = header.map(getColumnKind);
  const isName = (column: number) => /name$/i.test(kinds[column] ?? '');
  const candidateColumns = [...header.keys()].filter((column) => isName(column) || !kinds[column]);
  const pairs = candidateColumns.flatMap((first) =>
    candidateColumns
      .filter((other) => other === first + 1 || (other > first && isName(first) && isName(other)))
      .map((other) => [first, other]),
  );
  const singles = candidateColumns
    .filter((column) => !/Name$/.test(kinds[column] ?? ''))
    .map((first) => [first]);
  const sources = [...pairs, ...singles].map((columns): IdentifierSource => {
    const texts = rows.map(({ cells }) => columns.map((column) => cells[column]).join(' '));
    const find = (name: string) => (/\p{L}/u.test(name) ? [...index.findName(name)] : []);
    return {
      ...{ kind: 'name', columns, isLabeled: columns.every(isName) },
      texts: texts.map((text) => text.trim()),
      people: texts.map((text) => findInParts(text, find)),
    };
  });
  // A full name next to an empty cell isn't a first and last name pair.
  const hasFullNames = (column: number, pair: IdentifierSource) =>
    sources.some(
      (first) =>
        `${first.columns}` === `${column}` &&
        countMatchedStudents(first) >= countMatchedStudents(pair),
    );
  return sources.filter(
    (source) =>
      source.columns.length === 1 ||
      countMatchedStudents(source) === 0 ||
      !source.columns.some((column) => hasFullNames(column, source)),
  );
}
