import { addTo } from '../../../platform/index.ts';
import { countNoun } from '../../../text/words.ts';
import { ClassInputError } from '../../assignment/class-input-error.ts';
import { isColumnMetadataRow, isTotalsRow } from '../../assignment/roster-cells.ts';
import type { Gradebook, GradebookRow } from '../../gradebook/gradebook.ts';
import { roundPoints } from '../../gradebook/points.ts';
import { formatNameList } from '../../pages/format-name-list.ts';
import { isCanvasGradebook } from '../../tables/canvas-gradebook.ts';
import { findColumn } from '../../tables/column-kinds.ts';
import { isXlsx } from '../../tables/encoding.ts';
import { parseNumber } from '../../tables/numbers.ts';
import { calculateAdvice } from '../../tables/workbook.ts';
import { type Exported, exportedWithout } from '../exported.ts';
import type { LineNotes } from '../notes.ts';
import { outcomeOf } from '../outcome.ts';
import { fillCanvas } from './canvas.ts';
import type { FilledFile } from './filled-file.ts';
import { type FoundRows, findRows } from './find-rows.ts';
import {
  findGradeColumn,
  findScaleLabel,
  isDoubtful,
  listScales,
  type Scale,
} from './grade-column.ts';
import { fillMoodle } from './moodle.ts';
import { type OpenTable, openTable } from './open-table.ts';
import { explainUncalculated } from './uncalculated.ts';

/** Why a grade finds no cell, and what to do. */
const obstacles = {
  missing: ['Not in the table', 'Add their rows, or enter their grades yourself.'],
  uncalculated: [
    'Not found, possibly because some ids or names are formulas with no saved result',
    calculateAdvice,
  ],
  unsure: [
    "Skipped because the id and name don't clearly identify their row",
    'Correct the id or name in the table, or add a column of ids.',
  ],
  doubled: ['Skipped because they appear in several rows', 'Keep one row for each student.'],
  formula: [
    'Skipped because their cell contains a formula',
    'Clear the cell so that the grade can be filled in.',
  ],
  merged: ['Skipped because their cell is merged with others', 'Unmerge it.'],
  text: [
    'Skipped because their cell contains text',
    'Clear the cell so that the grade can be filled in.',
  ],
} as const;

type Obstacle = keyof typeof obstacles;

/** What Moodle and Blackboard write into a cell that has no grade yet. */
const noGrade = /^(?:[-–—]*|needs (?:grading|marking)(?:\(.*\))?|in progress)$/i;

/** The column that gets the grades. */
interface Target extends OpenTable {
  readonly column: number;
  readonly found: FoundRows;
}

/**
 * Any table, CSV or .xlsx, with the totals in the assignment's column, and all other cells as they were. Canvas' gradebook and
 * Moodle's worksheet also get what only they understand. Throws ClassInputError where sheet, column or scale is in doubt.
 */
export async function fillTable(
  grades: Gradebook,
  file: FilledFile,
  lineNotes?: LineNotes,
): Promise<Exported> {
  const name = file.column ?? grades.rules.title;
  const opened = await openTable(file, name);
  const own = fillForPlatform(opened.table.header, grades, file, lineNotes);
  if (own) return own;
  const { table, uncalculated } = opened;
  const aboveRows = uncalculated.filter(({ line }) => line < (table.rows[0]?.line ?? Infinity));
  const column = explainUncalculated(aboveRows, () =>
    findGradeColumn(table, name, file.column !== undefined),
  );
  const found = explainUncalculated(uncalculated, () =>
    findRows([...grades.rows, ...(file.others ?? [])], table, file, column),
  );
  if (found.columns.includes(column))
    throw new ClassInputError(
      `The column "${table.header[column]}" in ${table.path} contains the students' names.`,
      'Choose the column for the grades with --column.',
    );
  return fillColumn({ ...opened, column, found }, grades, file);
}

function fillForPlatform(
  header: readonly string[],
  grades: Gradebook,
  file: FilledFile,
  lineNotes?: LineNotes,
): Exported | undefined {
  if (isXlsx(file.bytes) || file.outOf !== undefined) return undefined;
  const tell = (filled: Exported, kind: string, scale: string) => {
    const remark = `${file.path} is ${kind}, so the grades are scaled to its ${scale}.`;
    return { ...filled, remarks: [remark, ...filled.remarks] };
  };
  if (isCanvasGradebook(header) && header.some((name) => name.startsWith('SIS ')))
    return tell(fillCanvas(grades, file), 'a Canvas gradebook', '"Points Possible" row');
  if (findColumn(header, 'graded') < 0 || file.column !== undefined) return undefined;
  return tell(fillMoodle(grades, file, lineNotes), 'a Moodle worksheet', 'maximum grade');
}

function fillColumn(target: Target, grades: Gradebook, file: FilledFile): Exported {
  const { table, column, found } = target;
  const { outOf, source } = chooseScale(target, grades, file);
  const written = new Map<number, number>();
  const left = new Map<Obstacle, string[]>();
  const replaced: string[] = [];
  let same = 0;
  for (const row of grades.rows) {
    const outcome = outcomeOf(row, file.zeros);
    if (typeof outcome === 'string') continue;
    const grade = roundPoints(grades.of === 0 ? outcome : (outcome * outOf) / grades.of);
    const cell = findCell(target, row);
    if ('obstacle' in cell) {
      const told = `${nameOf(row)} gets ${grade}${cell.detail ? ` (${cell.detail})` : ''}`;
      addTo(left, cell.obstacle, told);
    } else if (cell.before === grade) same += 1;
    else {
      written.set(cell.place, grade);
      if (!Number.isNaN(cell.before))
        replaced.push(`${nameOf(row)}: ${cell.before} is now ${grade}`);
    }
  }
  const having = (outcome: string) =>
    grades.rows.filter((row) => outcomeOf(row, file.zeros) === outcome);
  const strangers = [...found.strangers].filter(([place]) => !isRemark(target, place));
  const filled = exportedWithout(target.write(column, written), having('ungraded'), [
    `${table.path}: the column "${table.header[column]}" has ${countNoun(written.size + same, 'grade')} from this class.`,
    `They are out of ${outOf}, ${source}`,
    `Students were matched by ${[...new Set(found.columns)].map((at) => `"${table.header[at]}"`).join(', ')}.`,
    ...tellList('Replaced', replaced),
    ...tellList('Excused, so their cells are unchanged', having('excused').map(nameOf)),
    ...(strangers.length > 0
      ? [
          `Not in the class, so their rows are unchanged: ${formatNameList(strangers.map(([, name]) => name))}.`,
        ]
      : []),
    ...[...left].flatMap(([obstacle, names]) => {
      const [why, remedy] = obstacles[obstacle];
      return [...tellList(why, names), remedy];
    }),
  ]);
  return { ...filled, complete: filled.complete && left.size === 0 };
}

function findCell(
  target: Target,
  { learner }: GradebookRow,
): { place: number; before: number } | { obstacle: Obstacle; detail?: string } {
  const { table, column, found } = target;
  const all = found.rows.get(learner.id) ?? [];
  const [place, ...more] = all.filter((one) => !found.unsure.has(one));
  const detail = all.map((one) => `line ${table.rows[one]!.line}`).join(', ');
  if (all.length === 0 && target.uncalculated.some((cell) => found.columns.includes(cell.column)))
    return { obstacle: 'uncalculated' };
  if (place === undefined) return { obstacle: all.length > 0 ? 'unsure' : 'missing', detail };
  if (more.length > 0) return { obstacle: 'doubled', detail };
  const { isFormula, isMerged } = target.describe(place, column);
  if (isFormula || isMerged) return { obstacle: isFormula ? 'formula' : 'merged', detail };
  const [text, before] = [table.rows[place]!.cells[column]!, numberIn(target, place)];
  if (!Number.isNaN(before) || noGrade.test(text)) return { place, before };
  return { obstacle: 'text', detail: `${detail} has "${text}"` };
}

/** The number that a cell shows; NaN if it has none. */
function numberIn({ table, column, describe }: Target, place: number): number {
  const text = table.rows[place]!.cells[column]!;
  const number = parseNumber(text.replace(/ ?%$/, ''));
  const isFraction = describe(place, column).isPercent && !text.endsWith('%');
  return isFraction ? roundPoints(number * 100) : number;
}

function isRemark({ table, found }: Target, place: number): boolean {
  const { cells } = table.rows[place]!;
  const personal = found.columns.map((column) => cells[column]!);
  return (
    findScaleLabel(cells) !== undefined ||
    isTotalsRow(cells) ||
    isColumnMetadataRow(cells, personal)
  );
}

/** `source` ends the sentence that tells the scale. Throws ClassInputError where the table says two things, or an unclear one. */
function chooseScale(target: Target, grades: Gradebook, { outOf }: FilledFile): Scale {
  const { table, column, found } = target;
  const [header, { title }] = [table.header[column]!, grades.rules];
  const places = new Set([...found.rows.values()].flat());
  const doubt = (problem: string, remedy = 'Specify its maximum points, such as --out-of 100.') =>
    new ClassInputError(`${table.path}: the scale of "${header}" is unclear. ${problem}`, remedy);
  const percents = [...places].filter((place) => target.describe(place, column).isPercent);
  if (percents.length > 0 && (outOf ?? 100) !== 100)
    throw doubt(`Its cells show percentages, but --out-of is ${outOf}.`, 'Remove --out-of.');
  if (outOf !== undefined) return { outOf, source: 'according to --out-of.' };
  const told = listScales(table, column, places, title);
  if (percents.length > 0) told.push({ outOf: 100, source: 'the format of its cells' });
  const [first] = told;
  const other = told.find((scale) => scale.outOf !== first!.outOf);
  if (first && other)
    throw doubt(
      `It's ${first.outOf} according to ${first.source}, but ${other.outOf} according to ${other.source}.`,
    );
  if (isDoubtful(header, title) && told.every(({ source }) => source === 'its name'))
    throw doubt('Its name may refer to something other than points.');
  if (first) return { outOf: first.outOf, source: `according to ${first.source}.` };
  const top = Math.min(...places);
  const unread = table.rows.find(({ cells }, place) => {
    const isNameless = place < top && !found.strangers.has(place) && !isRemark(target, place);
    const isFilled = /\d/.test(cells[column]!) || target.describe(place, column).isFormula;
    return isFilled && !places.has(place) && (isNameless || findScaleLabel(cells));
  });
  if (unread) throw doubt(`Line ${unread.line} may specify it, but is ambiguous.`);
  const most = Math.max(grades.of, ...grades.rows.map(({ total }) => total));
  const high = [...places, ...found.strangers.keys()].find(
    (place) => !isRemark(target, place) && numberIn(target, place) > most,
  );
  if (high !== undefined)
    throw doubt(
      `Line ${table.rows[high]!.line} has ${numberIn(target, high)}, but the grades are out of ${grades.of}.`,
    );
  const source =
    "as in the assignment, because the table doesn't specify a scale. To change it, use --out-of.";
  return { outOf: grades.of, source };
}

function nameOf({ learner: { id, name } }: GradebookRow): string {
  return name === id ? id : `${name} (${id})`;
}

/** Names everybody, however many: the teacher must look after each of them. */
function tellList(heading: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`${heading}:`, ...lines.map((line) => `  ${line}`)];
}
