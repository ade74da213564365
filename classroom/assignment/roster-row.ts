import { type ColumnKind, kindOfColumn } from '../tables/column-kinds.ts';
import type { TableRow } from '../tables/table.ts';
import { type Account, listAccounts } from './account.ts';
import type { Answers } from './answers.ts';
import type { WorksheetRow } from './moodle-worksheet.ts';
import { isNoGroup } from './roster-cells.ts';
import type { RosterLearner } from './roster-learner.ts';
import { isHarmlessField, mentions } from './vocabulary.ts';

/** A column of the header. */
interface Column {
  /** As the file has it. */
  readonly title: string;
  /** As questions and answers call it: by its place, if its title is empty or an earlier column has it too. */
  readonly name: string;
  readonly kind: ColumnKind | undefined;
  readonly isUsed: boolean;
  readonly isAnswered: boolean;
}

/** Of these, a learner has only one. */
const singleKinds: readonly unknown[] = ['group', 'extension', 'submitted', 'excused', 'entry'];

/** Says of each column what it holds, and whether the course reads it without an answer. */
export function nameColumns(
  titles: readonly string[],
  rows: readonly TableRow[],
  answers: Answers,
): Column[] {
  const kinds = titles.map((title, at) => {
    const kind = kindOfColumn(title);
    return kind === 'group' && rows.every(({ cells }) => isNoGroup(cells[at]!)) ? 'no group' : kind;
  });
  return titles.map((title, at) => {
    const kind = kindOfColumn(title);
    const name = title && titles.indexOf(title) === at ? title : `${title} column ${at + 1}`.trim();
    const isSecond = singleKinds.includes(kinds[at]) && kinds.indexOf(kind) < at;
    // In English, "Note" is no grade.
    const isUsed = kind !== undefined && !isSecond && !/^note$/i.test(title);
    return { title, name, kind, isUsed, isAnswered: !isUsed && answers.has(name) };
  });
}

/** Reads the first column of groups that has any. A 0 means none, unless it looks like the first of numbered groups. */
export function groupReader(
  header: readonly Column[],
  rows: readonly TableRow[],
): (cells: readonly string[]) => Pick<RosterLearner, 'group' | 'team'> {
  const at = header.findIndex(
    ({ kind }, index) => kind === 'group' && rows.some(({ cells }) => !isNoGroup(cells[index]!)),
  );
  const count = (text: string) => rows.filter(({ cells }) => cells[at] === text).length;
  const hasZero = count('0') > 1 && count('0') <= count('1');
  const isTeam = mentions(header[at]?.title ?? '', 'team');
  return ({ [at]: group = '' }) =>
    isNoGroup(group) && !(hasZero && group === '0')
      ? { group: '' }
      : { group, ...(isTeam && { team: 'by-header' }) };
}

/** A row of a roster by what its columns hold. */
export class RosterRow {
  constructor(
    private readonly header: readonly Column[],
    private readonly cells: readonly string[],
    readonly where: string,
  ) {}

  /** The texts of all columns of a kind, without empty ones. */
  all(kind: ColumnKind): string[] {
    return this.cells.filter((cell, index) => cell && this.header[index]!.kind === kind);
  }

  one(kind: ColumnKind): string {
    return this.all(kind)[0] ?? '';
  }

  accounts(): Account[] {
    return listAccounts(
      this.header.map(({ title }) => title),
      this.cells,
    );
  }

  /** The cells that nothing has read, also those that lose to an earlier column of their kind. */
  unread({ isSettled, lacksDeadline }: WorksheetRow): [column: string, text: string][] {
    return this.header.flatMap(
      ({ title, name, kind, isUsed, isAnswered }, at): [string, string][] => {
        const text = this.cells[at]!;
        if (isAnswered) return [[name, text]];
        if (lacksDeadline(at)) return [[name, 'no deadline']];
        if (text === '' || isUsed || isSettled(at)) return [];
        if (isHarmlessField(title, text)) return [];
        if (kind === 'grade') return /\p{L}{3}/u.test(text) ? [[name, text]] : [];
        return kind && kind !== 'group' && text === this.one(kind) ? [] : [[name, text]];
      },
    );
  }
}
