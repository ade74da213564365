import { distance } from 'fastest-levenshtein';
import { ClassInputError } from '../../assignment/class-input-error.ts';
import type { Gradebook, GradebookRow } from '../../gradebook/gradebook.ts';
import {
  isCanvasRemark,
  isPointsRow,
  listPartialMatches,
  scoreColumns,
} from '../../tables/canvas-gradebook.ts';
import { type CellChange, changeCells } from '../../tables/change-cells.ts';
import { countColumnNames } from '../../tables/column-kinds.ts';
import { hasDecimalCommas, parseNumber, writeNumber } from '../../tables/numbers.ts';
import { readTable, type Table } from '../../tables/table.ts';
import { type Exported, exportedWithout } from '../exported.ts';
import { outcomeOf } from '../outcome.ts';
import type { FilledFile } from './filled-file.ts';
import { matchLearners } from './match-learners.ts';

/** Where the scores go. `worth`: the points in Canvas, null for a column that is new there. */
interface ScoreColumn {
  readonly index: number;
  readonly worth: number | null;
}

/**
 * The teacher's own Canvas export with our totals in the assignment's column, on Canvas' scale. Every other byte stays as it was.
 * What Canvas reads of it is settled by its lib/gradebook_importer.rb: it takes "Points Possible" only for new assignments.
 * Throws ClassInputError when it is no Canvas export, or when the column is in doubt.
 */
export function fillCanvas(gradebook: Gradebook, file: FilledFile): Exported {
  const table = readTable(file.bytes, file.path, countColumnNames);
  refuseOthers(table);
  const places = table.rows.flatMap(({ cells }, place) => (isCanvasRemark(cells) ? [] : [place]));
  const named = gradebook.rows.map((row) => ({ row, names: file.namesOf(row.learner) }));
  const { learners, remarks } = matchLearners(named, table, places);
  const column = findScoreColumn(table, gradebook.rules.title, file.column);
  const scale = column.worth === null || gradebook.of === 0 ? 1 : column.worth / gradebook.of;
  const comma = hasDecimalCommas(table.rows.find(({ cells }) => isPointsRow(cells))?.cells ?? []);
  const ungraded: GradebookRow[] = [];
  const changes = [...learners].flatMap(([place, row]): CellChange[] => {
    const now = table.rows[place]!.cells[column.index] ?? '';
    const outcome = outcomeOf(row, file.zeros);
    if (outcome === 'ungraded') ungraded.push(row);
    // Canvas says EX for who is excused, and N/A for whom the assignment is not meant.
    if (outcome === 'ungraded' || /^(?:ex|n\/a)$/i.test(now)) return [];
    if (outcome === 'excused') return [{ row: place, column: column.index, text: 'EX' }];
    const score = writeNumber(outcome * scale, comma);
    if (parseNumber(now) === parseNumber(score)) return [];
    return [{ row: place, column: column.index, text: score }];
  });
  const { title } = gradebook.rules;
  if (column.worth !== null) {
    const isPartial = listPartialMatches(table.header, file.column ?? title).includes(column.index);
    const chosen = isPartial
      ? [`The grades are in the column "${table.header[column.index]}".`]
      : [];
    return exportedWithout(changeCells(table, changes), ungraded, [...chosen, ...remarks]);
  }
  const added = `${file.path} has no column "${title}", so one was added. Canvas will create a new assignment for it, worth ${gradebook.of} points.`;
  return exportedWithout(
    changeCells(
      table,
      addColumn(table, changes, column.index, title, writeNumber(gradebook.of, comma)),
    ),
    ungraded,
    [...remarks, added],
  );
}

function refuseOthers({ header, path }: Table): void {
  const has = (name: string) => header.includes(name);
  if ((has('Student') || (has('LastName') && has('FirstName'))) && has('ID')) return;
  throw new ClassInputError(
    `${path} has no column "${has('ID') ? 'Student' : 'ID'}", so it isn't a Canvas gradebook.`,
    'In Canvas, choose Grades > Export > Export Entire Gradebook.',
  );
}

/** A title that several assignments have does not decide; nor does one that is nearly the same. */
function findScoreColumn(table: Table, title: string, column: string | undefined): ScoreColumn {
  const { header, path } = table;
  const named = (indexes: readonly number[]) => indexes.map((i) => `"${header[i]}"`).join(', ');
  const fits = column === undefined ? scoreColumns(header, title) : scoreColumns(header, column);
  if (fits.length > 1)
    throw new ClassInputError(
      `${path} has ${fits.length} columns for "${column ?? title}": ${named(fits)}.`,
      `Choose one: --column '${header[fits[0]!]}'`,
    );
  if (fits.length === 1) return { index: fits[0]!, worth: pointsPossible(table, fits[0]!) };
  const similar = header.flatMap((name, index) => (isNearly(name, column ?? title) ? [index] : []));
  const near = [...new Set([...similar, ...listPartialMatches(header, column ?? title)])];
  if (near.length > 0 || column !== undefined)
    throw new ClassInputError(
      `${path} has no column "${column ?? title}"${near.length > 0 ? `, but it does have ${named(near)}` : ''}.`,
      `Use the column's name as it appears in the header row: --column ${near.length > 0 ? `'${header[near[0]!]}'` : 'NAME'}`,
    );
  return { index: header.length, worth: null };
}

function isNearly(name: string, title: string): boolean {
  const fold = (text: string) =>
    text
      .replace(/ \(\d+\)$/, '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]/gu, '');
  const [one, other] = [fold(name), fold(title)];
  // "Week 1" and "Week 2" are two assignments, however near they are.
  return (
    one === other ||
    (one.replace(/\d/g, '') !== other.replace(/\d/g, '') &&
      one.length > 4 &&
      distance(one, other) === 1)
  );
}

/** How many points the assignment has in Canvas. Throws ClassInputError where that is not to be known. */
function pointsPossible({ header, path, rows }: Table, column: number): number {
  const row = rows.find(({ cells }) => isPointsRow(cells));
  const text = row?.cells[column] ?? '';
  const points = parseNumber(text);
  if (points > 0) return points;
  const problem = row
    ? `${path}, line ${row.line}: "${header[column]}" has ${JSON.stringify(text)} for "Points Possible"`
    : `${path} has no row "Points Possible"`;
  throw new ClassInputError(
    `${problem}, so the scale of the grades is unknown.`,
    "Set the assignment's points in Canvas, then export the gradebook again.",
  );
}

/** A new column needs a cell in every row, its title, and its points. */
function addColumn(
  { rows }: Table,
  scores: readonly CellChange[],
  column: number,
  title: string,
  points: string,
): CellChange[] {
  const known = new Map(scores.map(({ row, text }) => [row, text]));
  const cells = rows.map(({ cells }, row) => {
    return { row, column, text: known.get(row) ?? (isPointsRow(cells) ? points : '') };
  });
  return [{ row: -1, column, text: title }, ...cells];
}
