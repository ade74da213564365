import { type ColumnKind, getColumnKind } from '../tables/column-kinds.ts';
import { listOtherAssignmentColumns } from '../tables/gradescope-gradebook.ts';
import type { TableRow } from '../tables/table.ts';
import { type Account, parseAccount } from './account.ts';
import type { Answers } from './answers.ts';
import { isGroupPlaceholder } from './moodle-placeholders.ts';
import type { WorksheetRow } from './moodle-worksheet.ts';
import { isNoGroup } from './roster-cells.ts';
import type { RosterLearner } from './roster-learner.ts';
import { isIrrelevantField, mentions } from './vocabulary.ts';

interface RosterColumn {
  /** The header text in the file. */
  readonly title: string;
  /**
   * The name used in questions and answers. It includes the column number if the title is empty or
   * a duplicate.
   */
  readonly name: string;
  readonly kind: ColumnKind | undefined;
  readonly isUsed: boolean;
  readonly isAnswered: boolean;
}

/** A student can only have one value for each of these. */
const singleValueKinds: readonly unknown[] = [
  'group',
  'extension',
  'submitted',
  'excused',
  'entry',
];

/** Works out what each column contains, and whether it can be parsed without asking the teacher. */
export function classifyColumns(
  titles: readonly string[],
  rows: readonly TableRow[],
  answers: Answers,
  assignmentTitle = '',
): RosterColumn[] {
  const unrelated = listOtherAssignmentColumns(titles, assignmentTitle);
  // The teacher's answer about a group column outranks its header, and "Team" outranks "Group name".
  const hasSeveralGroups = titles.filter((title) => getColumnKind(title) === 'group').length > 1;
  const getKind = (title: string): ColumnKind | undefined => {
    const kind = getColumnKind(title);
    if (kind !== 'group') return kind;
    return answers.has(title) || (hasSeveralGroups && /name/i.test(title)) ? undefined : kind;
  };
  const kinds = titles.map((title, index) => {
    const kind = getKind(title);
    return kind === 'group' && rows.every(({ cells }) => isNoGroup(cells[index]!))
      ? 'no group'
      : kind;
  });
  return titles.map((title, index) => {
    const kind = getKind(title);
    const name =
      title && titles.indexOf(title) === index ? title : `${title} column ${index + 1}`.trim();
    const isDuplicate = singleValueKinds.includes(kinds[index]) && kinds.indexOf(kind) < index;
    // "Note" means "grade" in some languages, but not in English.
    const isUsed = kind !== undefined && !isDuplicate && !/^note$/i.test(title);
    const isAnswered = !isUsed && answers.has(name);
    const repeatsGroups =
      /group.?id$/i.test(title) && areOneToOne(rows, index, kinds.indexOf('group'));
    const isSkipped = repeatsGroups || unrelated.includes(title);
    return { title, name, kind, isUsed: isUsed || isSkipped, isAnswered };
  });
}

/** Checks whether two columns divide the class in the same way, like a group's name and its id. */
function areOneToOne(rows: readonly TableRow[], a: number, b: number): boolean {
  const count = (...columns: number[]): number =>
    new Set(rows.map(({ cells }) => columns.map((index) => cells[index]).join('\n'))).size;
  return b >= 0 && count(a) === count(a, b) && count(b) === count(a, b);
}

/**
 * Creates a parser for the first group column that isn't empty. A 0 means no group, unless the
 * groups appear to be numbered from 0.
 */
export function createGroupParser(
  header: readonly RosterColumn[],
  rows: readonly TableRow[],
): (cells: readonly string[]) => Pick<RosterLearner, 'group' | 'team' | 'unknownTeam'> {
  const findColumn = (isWanted: (text: string) => boolean): number =>
    header.findIndex(
      ({ kind }, index) => kind === 'group' && rows.some(({ cells }) => isWanted(cells[index]!)),
    );
  const namesColumn = findColumn((text) => !isNoGroup(text));
  const groupColumn = namesColumn >= 0 ? namesColumn : findColumn(isGroupPlaceholder);
  const count = (text: string) => rows.filter(({ cells }) => cells[groupColumn] === text).length;
  const hasZero = count('0') > 1 && count('0') <= count('1');
  const isTeam = mentions(header[groupColumn]?.title ?? '', 'team');
  return ({ [groupColumn]: group = '' }) => {
    if (isGroupPlaceholder(group))
      return { group: '', unknownTeam: { reason: `The roster only says "${group}"`, teams: [] } };
    return isNoGroup(group) && !(hasZero && group === '0')
      ? { group: '' }
      : { group, ...(isTeam && { team: 'by-header' }) };
  };
}

/** A roster row whose cells are looked up by column kind. */
export class RosterRow {
  constructor(
    private readonly header: readonly RosterColumn[],
    private readonly cells: readonly string[],
    readonly where: string,
  ) {}

  /** Returns the non-empty cells in all columns of a kind. */
  getAll(kind: ColumnKind): string[] {
    return this.cells.filter((cell, index) => cell && this.header[index]!.kind === kind);
  }

  get(kind: ColumnKind): string {
    return this.getAll(kind)[0] ?? '';
  }

  getAccounts(): Account[] {
    const titles = this.header.map(({ title }) => title);
    return this.cells.flatMap((text, column) => parseAccount(titles, column, text) ?? []);
  }

  /**
   * Lists the cells that no parser used, including those shadowed by an earlier column of the same
   * kind.
   */
  listUnparsedCells({ isHandled, lacksDeadline }: WorksheetRow): [column: string, text: string][] {
    return this.header.flatMap(
      ({ title, name, kind, isUsed, isAnswered }, index): [string, string][] => {
        const text = this.cells[index]!;
        if (isAnswered) return [[name, text]];
        if (lacksDeadline(index)) return [[name, 'no deadline']];
        if (text === '' || isUsed || isHandled(index)) return [];
        if (isIrrelevantField(title, text)) return [];
        if (kind === 'grade') return /\p{L}{3}/u.test(text) ? [[name, text]] : [];
        return kind && kind !== 'group' && text === this.get(kind) ? [] : [[name, text]];
      },
    );
  }
}
