import * as v from 'valibot';
import { listOf, pairOf } from '../common/stored-json.ts';
import type { TableRow } from '../tables/table.ts';
import type { CellAnnotation, Sheet } from '../tables/workbook.ts';
import type { Answers } from './answers.ts';
import { NameSearch } from './name-search.ts';
import { isIdOrNameColumn, readRosterTable } from './roster-header.ts';
import { type RosterLearner, type RosterNote, RosterNoteSchema } from './roster-learner.ts';
import { isIrrelevantField } from './vocabulary.ts';

/** The contents of a roster file other than its main table. */
export interface RosterExtras {
  /** The other sheets of a workbook. */
  readonly sheets?: readonly Sheet[];
  /** The lines of text around the table. */
  readonly prose?: readonly string[];
  readonly annotations?: readonly CellAnnotation[] | undefined;
  /** In a class's trimmed copy, what's left of all these. */
  readonly saved?: readonly LearnerExtras[];
}

export const LearnerExtrasSchema = v.object({
  id: v.string(),
  /** The student's cells on other sheets, by column. */
  cells: listOf(pairOf(v.string())),
  notes: listOf(RosterNoteSchema),
});

/** What the rest of a roster file says about one student. */
export type LearnerExtras = Readonly<v.InferOutput<typeof LearnerExtrasSchema>>;

/**
 * Attaches to each student whatever the rest of the roster file says about them, so that a remark
 * such as "Ada has until Friday" isn't overlooked. Nothing is interpreted here. Text and cell
 * annotations become `rosterNotes` for the students that they name or whose row they're in. Rows on
 * other sheets are matched by id or name, and their cells become `unparsedCells` such as
 * `Extensions: Days`. `roster.rows` must be in the same order as `learners`.
 */
export function attachRosterExtras(
  learners: readonly RosterLearner[],
  roster: { readonly header: readonly string[]; readonly rows: readonly TableRow[] },
  { sheets = [], prose = [], annotations = [], saved = [] }: RosterExtras,
  answers: Answers,
): RosterLearner[] {
  const search = new NameSearch(learners.map((person) => ({ person })));
  const notesByLearner = new Map<string, RosterNote[]>();
  const columns = new Map<string, [column: string, text: string][]>();
  const addText = (kind: RosterNote['kind'], text: string) => {
    const ids = search.inProse([text]);
    const isShared = ids.length > 1 && ids.length < learners.length;
    for (const id of ids) notesByLearner.getOrInsert(id, []).push({ kind, text, isShared });
  };
  const addAnnotations = (
    cellAnnotations: readonly CellAnnotation[],
    header: readonly string[],
    owners: ReadonlyMap<number, readonly string[]>,
  ) => {
    for (const { line, kind, text } of cellAnnotations) {
      if (kind === 'comment' && !owners.has(line)) addText(kind, text);
    }
    for (const [line, ids] of owners) {
      const cells = cellAnnotations.filter((annotation) => annotation.line === line);
      for (const note of collectRowNotes(cells, header, header === roster.header)) {
        for (const id of ids) notesByLearner.getOrInsert(id, []).push(note);
      }
    }
  };

  for (const { id, cells, notes } of saved) {
    for (const [column, text] of cells) columns.getOrInsert(id, []).push([column, text]);
    for (const note of notes) notesByLearner.getOrInsert(id, []).push(note);
  }
  for (const line of prose) addText('text', line);
  const idsByLine = new Map(roster.rows.map(({ line }, index) => [line, [learners[index]!.id]]));
  addAnnotations(annotations, roster.header, idsByLine);
  for (const sheet of sheets.filter(({ text }) => /[^\s",]/.test(text))) {
    const { header, rows, above } = readRosterTable(Buffer.from(sheet.text), sheet.path);
    // A sheet with the same header as the roster belongs to another week or lab.
    if (header.join() === roster.header.join()) continue;
    for (const line of [...above, header.join(', ')]) addText('text', line);
    const owners = new Map<number, string[]>();
    const dataColumns = header.flatMap((column, index) =>
      isIdOrNameColumn(column) ? [] : [index],
    );
    for (const { line, cells } of rows) {
      const identityText = cells.filter((_, index) => !dataColumns.includes(index)).join(' ');
      const ids = identityText.trim() ? search.inCell(identityText, true) : search.inProse(cells);
      const entries = dataColumns.flatMap((index): [string, string][] => {
        const column = `${sheet.name}: ${header[index] || `column ${index + 1}`}`;
        const isRelevant = answers.has(column) || !isIrrelevantField(header[index]!, cells[index]);
        return cells[index] && isRelevant ? [[column, cells[index]]] : [];
      });
      if (dataColumns.length === 0) entries.push([sheet.name, 'listed']);
      for (const id of ids) {
        for (const entry of entries) columns.getOrInsert(id, []).push(entry);
      }
      if (ids.length > 0) owners.set(line, ids);
    }
    addAnnotations(sheet.annotations ?? [], header, owners);
  }
  return learners.map((learner) => ({
    ...learner,
    ...(notesByLearner.has(learner.id) && { rosterNotes: notesByLearner.get(learner.id) }),
    ...(columns.has(learner.id) && {
      unparsedCells: { ...learner.unparsedCells, ...Object.fromEntries(columns.get(learner.id)!) },
    }),
  }));
}

/**
 * Collects a row's comments, strikethroughs and uncalculated formulas. On the roster sheet, a
 * struck-through name applies to the whole row.
 */
function collectRowNotes(
  cells: readonly CellAnnotation[],
  header: readonly string[],
  isRoster: boolean,
): RosterNote[] {
  const struckName = cells.find(
    ({ kind, column }) =>
      isRoster && kind === 'struck-through' && isIdOrNameColumn(header[column] ?? ''),
  );
  return cells.flatMap((cell): RosterNote[] => {
    const { kind, address, text } = cell;
    const column = header[cell.column] ?? '';
    if (cell === struckName) return [{ kind: 'struck-row', text }];
    if (kind === 'comment') return [{ kind, text }];
    if (isIdOrNameColumn(column) || isIrrelevantField(column)) return [];
    if (struckName && kind === 'struck-through') return [];
    return [{ kind, column, text: `${column} in cell ${address}`.trim() }];
  });
}
