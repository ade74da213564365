import { ClassInputError } from '../../assignment/class-input-error.ts';
import { stripParticipantPrefix } from '../../assignment/roster-cells.ts';
import type { GradebookRow } from '../../gradebook/gradebook.ts';
import { couldBeSamePerson } from '../../matching/name-words.ts';
import { formatNameList } from '../../pages/format-name-list.ts';
import { type ColumnKind, identities, kindOfColumn } from '../../tables/column-kinds.ts';
import { isSameName, nameFinder } from '../../tables/name-finder.ts';
import type { Table } from '../../tables/table.ts';
import type { KnownNames } from './known-names.ts';

/** A learner of the class with the names that the roster gave them. */
export interface NamedRow {
  readonly row: GradebookRow;
  readonly names: KnownNames;
}

/** Who of the class stands in which row of another system's table. */
export interface Match {
  /** By the row's place in the table. */
  readonly learners: ReadonlyMap<number, GradebookRow>;
  readonly remarks: readonly string[];
}

/**
 * Finds the class's learners in another system's table. The column in which most are found decides, and another only where that
 * one is empty, so that a number of one system is not taken for another's. Names count only when the two have no id in common.
 * Throws ClassInputError when nobody is found.
 */
export function matchLearners(
  class_: readonly NamedRow[],
  table: Table,
  places: readonly number[],
): Match {
  const byId = matchIds(class_, table, places);
  const others = byId.filter(([place, row]) => isNamedOtherwise(row, table, place));
  const found =
    byId.length > 0
      ? byId.filter((one) => !others.includes(one))
      : matchNames(class_, table, places);
  if (found.length === 0) throw nobodyFound(class_, table, places);
  const times = new Map<GradebookRow, number>();
  for (const [, row] of found) times.set(row, (times.get(row) ?? 0) + 1);
  const doubled = [...times].filter(([, count]) => count > 1).map(([row]) => row.learner.id);
  const misnamed = others.map(([, row]) => row);
  const missing = class_
    .filter(({ row }) => !times.has(row) && !misnamed.includes(row))
    .map(({ row }) => row.learner.id);
  return {
    learners: new Map(found.filter(([, row]) => times.get(row) === 1)),
    remarks: [
      ...(byId.length > 0
        ? []
        : [
            `Students were matched by name only, because ${table.path} and the class have no ids in common.`,
          ]),
      ...(doubled.length > 0
        ? [
            `Left unchanged because they appear in several rows of ${table.path}: ${formatNameList(doubled)}.`,
          ]
        : []),
      ...(misnamed.length > 0
        ? [
            `Skipped because another student has the same id in ${table.path}: ${formatNameList(misnamed.map(({ learner }) => `${learner.name} (${learner.id})`))}.`,
          ]
        : []),
      ...(missing.length > 0 ? [`Not in ${table.path}: ${formatNameList(missing)}.`] : []),
    ],
  };
}

type Found = (readonly [place: number, row: GradebookRow])[];

function matchIds(class_: readonly NamedRow[], table: Table, places: readonly number[]): Found {
  const find = nameFinder(class_, ({ names }) => names.logins);
  const cellOf = (place: number, column: number) => table.rows[place]!.cells[column]!;
  const columns = table.header
    .flatMap((name, column) => (identities.includes(kindOfColumn(name)!) ? [column] : []))
    .map((column) => {
      const found = places.map((place) => {
        const meant = find(stripParticipantPrefix(cellOf(place, column)));
        return meant.length === 1 ? meant[0]!.row : null;
      });
      return { column, found, hits: found.filter(Boolean).length };
    })
    .filter(({ hits }) => hits > 0)
    .sort((a, b) => b.hits - a.hits);
  refuseTie(table, columns);
  return places.flatMap((place, index) => {
    const row = columns.find(({ column }) => cellOf(place, column) !== '')?.found[index];
    return row ? [[place, row] as const] : [];
  });
}

interface IdColumn {
  readonly column: number;
  readonly found: readonly (GradebookRow | null)[];
  readonly hits: number;
}

/** Two columns that find as many learners, but not the same ones in the same rows, decide nothing. */
function refuseTie({ header, path }: Table, [first, second]: readonly IdColumn[]): void {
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

/** A name finds a learner when nobody else has it, in the same section where both know one. */
function matchNames(class_: readonly NamedRow[], table: Table, places: readonly number[]): Found {
  const ours = class_.map(({ row, names }) => {
    return { row, name: plainName(row.learner.name), section: names.section };
  });
  const theirs = places.map((place) => ({ place, ...nameAndSection(table, place) }));
  const isSame = (a: { name: string; section: string }, b: { name: string; section: string }) =>
    a.name !== '' &&
    isSameName(a.name, b.name) &&
    (a.section === '' || b.section === '' || isSameName(a.section, b.section));
  return theirs.flatMap((their) => {
    const [our, ...more] = ours.filter((one) => isSame(one, their));
    const isAlone =
      our && more.length === 0 && theirs.filter((one) => isSame(our, one)).length === 1;
    return isAlone ? [[their.place, our.row] as const] : [];
  });
}

/** An id can be the same by accident, such as a number of another system's. */
function isNamedOtherwise({ learner }: GradebookRow, table: Table, place: number): boolean {
  const { name } = nameAndSection(table, place);
  return learner.name !== learner.id && !couldBeSamePerson(name, learner.name);
}

function nameAndSection({ header, rows }: Table, place: number) {
  const cell = (kind: ColumnKind) =>
    rows[place]!.cells[header.findIndex((name) => kindOfColumn(name) === kind)] ?? '';
  const name = cell('name') || `${cell('firstName')} ${cell('lastName')}`;
  return { name: plainName(name), section: cell('section') };
}

/** `Lee, Ann` is Ann Lee. */
function plainName(name: string): string {
  const [last, first, ...more] = name.split(',').map((part) => part.trim());
  return first && more.length === 0 ? `${first} ${last}` : name;
}

function nobodyFound(
  class_: readonly NamedRow[],
  { path, header, rows }: Table,
  places: readonly number[],
): ClassInputError {
  const first = rows[places[0] ?? -1];
  const column = header.findIndex((name) => identities.includes(kindOfColumn(name)!));
  const theirs = first ? `, whose first student is "${first.cells[Math.max(0, column)]}"` : '';
  const ours = class_[0] ? ` The first student in the class is "${class_[0].row.learner.id}".` : '';
  return new ClassInputError(
    `No student from this class appears in ${path}${theirs}.${ours}`,
    'Is this export from the same course? If so, add a "login" or "number" column to the roster with the identifiers that the file uses, then run class grade again.',
  );
}
