import { addTo } from '../../platform/index.ts';
import { NameSearch } from '../matching/name-search.ts';
import type { TableRow } from '../tables/table.ts';
import type { CellAnnotation, Sheet } from '../tables/workbook.ts';
import type { Answers } from './answers.ts';
import { isPersonal, readRosterTable } from './roster-header.ts';
import type { Aside, RosterLearner } from './roster-learner.ts';
import { isHarmlessField } from './vocabulary.ts';

/** What a roster's file holds besides the cells of its table. */
export interface Asides {
  /** The other sheets of a workbook. */
  readonly sheets?: readonly Sheet[];
  /** Lines around the table. */
  readonly prose?: readonly string[];
  readonly annotations?: readonly CellAnnotation[] | undefined;
}

/**
 * Attaches to each learner what the rest of the file says about them. `rows` are the learners' own rows, in the same order. Cells
 * on other sheets become unread columns such as `Extensions: Days`.
 */
export function addAsides(
  learners: readonly RosterLearner[],
  own: { readonly header: readonly string[]; readonly rows: readonly TableRow[] },
  { sheets = [], prose = [], annotations = [] }: Asides,
  answers: Answers,
): RosterLearner[] {
  const search = new NameSearch(learners.map((person) => ({ person })));
  const asides = new Map<string, Aside[]>();
  const columns = new Map<string, [column: string, text: string][]>();
  const addText = (kind: Aside['kind'], text: string) => {
    const ids = search.inProse([text]);
    const isShared = ids.length > 1 && ids.length < learners.length;
    for (const id of ids) addTo(asides, id, { kind, text, isShared });
  };
  const addAnnotations = (
    all: readonly CellAnnotation[],
    header: readonly string[],
    owners: ReadonlyMap<number, readonly string[]>,
  ) => {
    for (const { line, kind, text } of all)
      if (kind === 'comment' && !owners.has(line)) addText(kind, text);
    for (const [line, ids] of owners) {
      const cells = all.filter((one) => one.line === line);
      for (const aside of describeRow(cells, header, header === own.header))
        for (const id of ids) addTo(asides, id, aside);
    }
  };

  for (const line of prose) addText('text', line);
  const ownLines = new Map(own.rows.map(({ line }, at) => [line, [learners[at]!.id]]));
  addAnnotations(annotations, own.header, ownLines);
  for (const sheet of sheets.filter(({ text }) => /[^\s",]/.test(text))) {
    const { header, rows, above } = readRosterTable(Buffer.from(sheet.text), sheet.path);
    // A sheet with the roster's own header belongs to another week or lab.
    if (header.join() === own.header.join()) continue;
    for (const line of [...above, header.join(', ')]) addText('text', line);
    const owners = new Map<number, string[]>();
    const rest = header.flatMap((column, at) => (isPersonal(column) ? [] : [at]));
    for (const { line, cells } of rows) {
      const personal = cells.filter((_, at) => !rest.includes(at)).join(' ');
      const ids = personal.trim() ? search.inCell(personal, true) : search.inProse(cells);
      const entries = rest.flatMap((at): [string, string][] => {
        const column = `${sheet.name}: ${header[at] || `column ${at + 1}`}`;
        const isRelevant = answers.has(column) || !isHarmlessField(header[at]!, cells[at]);
        return cells[at] && isRelevant ? [[column, cells[at]]] : [];
      });
      if (rest.length === 0) entries.push([sheet.name, 'listed']);
      for (const id of ids) for (const entry of entries) addTo(columns, id, entry);
      if (ids.length > 0) owners.set(line, ids);
    }
    addAnnotations(sheet.annotations ?? [], header, owners);
  }
  return learners.map((learner) => ({
    ...learner,
    ...(asides.has(learner.id) && { asides: asides.get(learner.id) }),
    ...(columns.has(learner.id) && {
      unread: { ...learner.unread, ...Object.fromEntries(columns.get(learner.id)!) },
    }),
  }));
}

/** The comments, strikethroughs and missing results in one row. In the roster itself, a struck name stands for the whole row. */
function describeRow(
  cells: readonly CellAnnotation[],
  header: readonly string[],
  isRoster: boolean,
): Aside[] {
  const struckName = cells.find(
    ({ kind, column }) => isRoster && kind === 'struck-through' && isPersonal(header[column] ?? ''),
  );
  return cells.flatMap((cell): Aside[] => {
    const { kind, address, text } = cell;
    const column = header[cell.column] ?? '';
    if (cell === struckName) return [{ kind: 'struck-row', text }];
    if (kind === 'comment') return [{ kind, text }];
    if (isPersonal(column) || isHarmlessField(column)) return [];
    if (struckName && kind === 'struck-through') return [];
    return [{ kind, column, text: `${column} in cell ${address}`.trim() }];
  });
}
