import { addTo } from '../../../platform/index.ts';
import { ClassInputError } from '../../assignment/class-input-error.ts';
import { parseId, stripParticipantPrefix } from '../../assignment/roster-cells.ts';
import type { RosterLearner } from '../../assignment/roster-learner.ts';
import type { GradebookRow } from '../../gradebook/gradebook.ts';
import { couldBeSamePerson } from '../../matching/name-words.ts';
import { normalizeId } from '../../matching/normalize.ts';
import { RosterIndex } from '../../matching/roster-index.ts';
import { findColumn, identities, kindOfColumn } from '../../tables/column-kinds.ts';
import type { Table } from '../../tables/table.ts';
import type { FilledFile } from './filled-file.ts';

/** Who of the class stands where in a table. Rows are given by their places. */
export interface FoundRows {
  /** The rows that can be a learner's, by the learner's id. */
  readonly rows: ReadonlyMap<string, readonly number[]>;
  /** Rows whose clues contradict each other, or fit several learners. */
  readonly unsure: ReadonlySet<number>;
  /** Rows of people who are not in the class, with what they are called. */
  readonly strangers: ReadonlyMap<number, string>;
  /** The columns that tell learners apart. */
  readonly columns: readonly number[];
}

/** One kind of clue: what it says in each row, and whom that means. */
interface Clue {
  readonly kind: 'id' | 'name';
  readonly columns: readonly number[];
  /** The header says that these are ids or names. */
  readonly isTold: boolean;
  readonly texts: readonly string[];
  readonly people: readonly (readonly RosterLearner[])[];
}

/**
 * Finds the class in any table, by the rule for entries: ids, logins, addresses and whole names count, and all clues of a row must
 * agree. Throws ClassInputError when nobody is found.
 */
export function findRows(
  class_: readonly GradebookRow[],
  table: Table,
  { namesOf }: FilledFile,
  grades: number,
): FoundRows {
  const index = new RosterIndex(
    class_.map(({ learner }) => {
      const { id, name, email, group } = learner;
      const rest = { entry: id, extension: null, submittedMs: null };
      return { id, name, email, group, ...namesOf(learner), ...rest };
    }),
  );
  const clues = chooseClues([...listIds(index, table, grades), ...listNames(index, table)]);
  if (!clues.some(countHits))
    throw new ClassInputError(
      `No student from this class appears in ${table.path}. Its first row is: ${table.rows[0]?.cells.filter(Boolean).join(', ') ?? 'missing'}.`,
      `Is this table from the same course? It needs a column of ids (such as "${class_[0]?.learner.id}"), email addresses or full names.`,
    );
  const rows = new Map<string, number[]>();
  const [unsure, strangers] = [new Set<number>(), new Map<number, string>()];
  const sections = findColumn(table.header, 'section');
  for (const [place, { cells }] of table.rows.entries()) {
    const { people, isSure } = readRow(clues, place, cells[sections] ?? '');
    for (const { id } of people) addTo(rows, id, place);
    const called = clues.findLast(({ texts }) => texts[place])?.texts[place];
    if (people.length === 0 && called) strangers.set(place, called);
    if (people.length > 0 && !isSure) unsure.add(place);
  }
  return { rows, unsure, strangers, columns: clues.flatMap(({ columns }) => columns) };
}

function readRow(clues: readonly Clue[], place: number, section: string) {
  const filled = clues.filter(({ texts }) => texts[place]);
  const found = filled.filter(({ people }) => people[place]!.length > 0);
  const all = [...new Set(found.flatMap(({ people }) => people[place]!))];
  const agreed = all.filter((one) => found.every(({ people }) => people[place]!.includes(one)));
  const inSection = agreed.filter(
    (one) => section && normalizeId(one.section!) === normalizeId(section),
  );
  const people = [inSection, agreed].find(({ length }) => length > 0) ?? all;
  // A name beside a foreign id can be a namesake's, and an id beside a foreign name can be another system's number.
  const isContradicted = filled.some(({ kind, texts }) =>
    kind === 'id'
      ? found.every((clue) => clue.kind === 'name')
      : people.some(({ id, name }) => name !== id && !couldBeSamePerson(texts[place]!, name)),
  );
  return { people, isSure: agreed.length > 0 && people.length === 1 && !isContradicted };
}

/** A column in which few are found has another system's numbers. One with an unknown header can be "Partner", so it comes last. */
function chooseClues(all: readonly Clue[]): Clue[] {
  const most = Math.max(1, ...all.map(countHits));
  const good = all.filter((clue) => {
    const hits = countHits(clue);
    const filled = clue.isTold ? clue.texts.filter(Boolean).length : most;
    return hits > 0 && hits * 2 >= Math.min(most, filled);
  });
  return (['id', 'name'] as const).flatMap((kind) => {
    const ofKind = good.filter((clue) => clue.kind === kind);
    const told = ofKind.filter(({ isTold }) => isTold);
    const best = ofKind.filter((one) => ofKind.every((two) => countHits(one) >= countHits(two)));
    // Names that find nobody can still show that an id is another person's.
    const names = all.filter((clue) => kind === 'name' && clue.kind === kind && clue.isTold);
    return [told, best].find(({ length }) => length > 0) ?? names.slice(0, 1);
  });
}

function countHits({ people }: Clue): number {
  return new Set(people.flat()).size;
}

/** The whole text, or else its parts, as in `Abel, Ada (aabel)` and `1025 - Ada Abel`. */
function findInParts(text: string, find: (part: string) => RosterLearner[]): RosterLearner[] {
  const whole = find(text);
  const parts = text.split(/[()<>[\]]| [-–/] /).map((part) => part.trim());
  return whole.length > 0 ? whole : [...new Set(parts.flatMap(find))];
}

function listIds(index: RosterIndex, { header, rows, path }: Table, grades: number): Clue[] {
  return header.flatMap((name, column): Clue[] => {
    const kind = kindOfColumn(name);
    const isTold = identities.includes(kind!);
    if (column === grades || (kind && kind !== 'name' && !isTold)) return [];
    const find = (part: string) => {
      // A small number is a score or counts the rows.
      if (!isTold && /^\d(?:[.,]\d+)?e\+?\d+$|^(?:\d\d?|100)(?:[.,]0)?$/i.test(part)) return [];
      return findId(index, stripParticipantPrefix(parseId(part, `${path}, column "${name}"`)));
    };
    const texts = rows.map(({ cells }) => cells[column]!);
    const people = texts.map((text) => findInParts(text, find));
    return [{ kind: 'id', columns: [column], isTold, texts, people }];
  });
}

function findId(index: RosterIndex, id: string): RosterLearner[] {
  const asLogin = [...index.fuzzyIds.find(id.replace(/@.*/, ''))].filter(({ email }) => !email);
  const ways = [index.ids.find(id), index.fuzzyIds.find(id), index.mailboxes.find(id), asLogin];
  return ways.map((people) => [...people]).find(({ length }) => length > 0) ?? [];
}

/** A name stands in one column, or in two: first and last name. */
function listNames(index: RosterIndex, { header, rows }: Table): Clue[] {
  const kinds = header.map(kindOfColumn);
  const isName = (column: number) => /name$/i.test(kinds[column] ?? '');
  const free = [...header.keys()].filter((column) => isName(column) || !kinds[column]);
  const pairs = free.flatMap((one) =>
    free
      .filter((two) => two === one + 1 || (two > one && isName(one) && isName(two)))
      .map((two) => [one, two]),
  );
  const whole = free.filter((column) => !/Name$/.test(kinds[column] ?? '')).map((one) => [one]);
  const clues = [...pairs, ...whole].map((columns): Clue => {
    const texts = rows.map(({ cells }) => columns.map((column) => cells[column]).join(' '));
    const find = (name: string) => (/\p{L}/u.test(name) ? [...index.findName(name)] : []);
    return {
      ...{ kind: 'name', columns, isTold: columns.every(isName) },
      texts: texts.map((text) => text.trim()),
      people: texts.map((text) => findInParts(text, find)),
    };
  });
  // A whole name beside an empty cell is no pair.
  const isWhole = (column: number, pair: Clue) =>
    clues.some((one) => `${one.columns}` === `${column}` && countHits(one) >= countHits(pair));
  return clues.filter(
    (clue) =>
      clue.columns.length === 1 ||
      countHits(clue) === 0 ||
      !clue.columns.some((column) => isWhole(column, clue)),
  );
}
