import { ClassInputError } from '../../assignment/class-input-error.ts';
import { normalizeId } from '../../matching/normalize.ts';
import { addsTopic, isOtherWork, isPartOfTitle } from '../../tables/assignment-title.ts';
import { findColumn } from '../../tables/column-kinds.ts';
import { parseNumber } from '../../tables/numbers.ts';
import { columnLetters } from '../../tables/sheet-xml.ts';
import type { Table } from '../../tables/table.ts';

const number = String.raw`(\d+(?:[.,]\d+)?)`;
const unit = String.raw`(?:points?|pts?|p|marks|punkte|pkt|puntos|punti|punten|分|点)\.?`;
// Not `due 30/11`, and not `part 1 of 2`.
const outOf = String.raw`(?:(?<!\d)/|\b(?:out of|(?<!\d )of|von|sur|max[a-z]*\.?(?: points)?|total pts))[: ]*`;

/** What systems and people write around a title, in a folded header. */
const decorations = [
  // Blackboard: `Week 1 [Total Pts: 20 Score] |4711`. Brightspace: `Week 1 Points Grade <Numeric MaxPoints:20>`.
  /\[.*?\]|<.*?>|\|\d+$|points grade/g,
  // Moodle: `Assignment: Week 1 (Real)`.
  /\([^()]*\)\s*$/,
  new RegExp(`${outOf}${number}\\s*$|[\\s,-]+(?:${unit}|score|grade|%)\\s*$`),
  /^[^:]+:/,
];

/** Ways in which a header tells the full points. The first that fits counts. */
const scales = [
  new RegExp(`${outOf}(?:up to )?${number}(?![\\d.,]*\\s*[%/])`),
  new RegExp(`[([]\\s*${number}\\s*${unit}\\s*[)\\]]`),
  // A longer number is a year, or a system's own.
  /[([](?:0 ?[-–] ?)?(\d\d?(?:[.,]\d+)?|100)[)\]]/,
];
const onlyPoints = new RegExp(`^(?:${outOf})?${number} ?(?:${unit})?$`);
const percent =
  /(?:^|[^\d\s])\s*%|\b100 ?%|\b(?:percent(?:age)?|prozent|pourcentage|porcentaje)\b(?!.*\|\d+$)/;
/** A weight or a scale? Points or letters? A date? */
const doubtful =
  /\d ?%|\b(?:letter|feedback|text|note|stufe|complete\/incomplete|percentage)[)\]>]|\(\d+\/\d+\)/;
const fullPoints =
  /^(?:points possible|possible points|(?:max(?:imum|\.)? ?|total )?(?:points|score|marks)|max(?:imum|\.)?|out of|(?:max(?:\.|imale)? |mogliche )?punkt(?:e|zahl)|bareme|puntos|满分)\s*:?$/;

const plain = (text: string) => normalizeId(text).replace(/[^\p{L}\p{N}]+|(?<!\d)0+(?=\d)/gu, '');

/** The header without each of its decorations in turn. */
function undecorate(header: string): string[] {
  let rest = normalizeId(header);
  return decorations.map((decoration) => {
    rest = rest.replace(decoration, '').trim();
    return rest;
  });
}

/**
 * The columns that have a name. The first rule that any column meets decides: the exact name; the name except for case and
 * punctuation; the name with decorations or a topic; one part of a name such as `Week 5: Where a Pod fits`.
 */
export function listColumns(header: readonly string[], name: string): number[] {
  const isBare = (text: string) => undecorate(text).some((rest) => plain(rest) === plain(name));
  // "Week 1.1" is not "Week 11".
  const numbers = (text: string) => `${text.match(/\d+/g)?.map(Number) ?? ''}`;
  const hasNumbers = (text: string) => `,${numbers(text)},`.includes(`,${numbers(name)},`);
  const isLike = (text: string) => plain(name) !== '' && (!numbers(name) || hasNumbers(text));
  const isDecorated = (text: string) => isLike(text) && isBare(text);
  // "Week 4: Where a Pod fits" has the same topic, but is another week.
  const isPart = (text: string) => {
    const forms = undecorate(text);
    const hasOwnLabel = /\d[^:]*:/.test(forms.at(-2)!);
    return (hasOwnLabel ? forms.slice(0, -1) : forms).some((form) => isPartOfTitle(form, name));
  };
  const ways = [
    (text: string) => text === name,
    (text: string) => isLike(text) && plain(text) === plain(name),
    (text: string) => isDecorated(text) || undecorate(text).some((rest) => addsTopic(rest, name)),
    isPart,
  ];
  const found = ways.map((fits) => [...header.keys()].filter((index) => fits(header[index]!)));
  const columns = found.find(({ length }) => length > 0) ?? [];
  const isOther = (index: number) =>
    !isDecorated(header[index]!) && isOtherWork(header[index]!, name);
  return columns.every(isOther) ? [] : columns;
}

/** The column for the grades, by its name, or by its letter if the teacher gave one. Throws ClassInputError rather than guess. */
export function findGradeColumn({ header, path }: Table, name: string, isGiven: boolean): number {
  const letters = header.map((_, index) => columnLetters(index + 1));
  const fits = listColumns(header, name);
  if (fits.length === 1) return fits[0]!;
  if (fits.length === 0 && isGiven && letters.includes(name)) return letters.indexOf(name);
  const list = (columns: number[]) =>
    columns.map((index) => `\n  ${letters[index]}  ${header[index]}`);
  const named = [...header.keys()].filter((index) => header[index]);
  throw new ClassInputError(
    fits.length > 0
      ? `${path} has ${fits.length} columns for "${name}":${list(fits).join('')}`
      : `${path} has no column "${name}". Its columns are:${list(named).join('')}`,
    `Choose one by passing its name or letter to --column${fits.length > 0 ? '' : ', or add the column to the table'}.`,
  );
}

/** The full points of a column, and where the table says so. */
export interface Scale {
  readonly outOf: number;
  readonly source: string;
}

/** The label of a row that tells the full points of the columns; undefined for other rows. */
export function findScaleLabel(cells: readonly string[]): string | undefined {
  return cells.find((cell) => fullPoints.test(normalizeId(cell)));
}

/** All that a table says about the scale of a column. `places`: the rows of the class's learners. */
export function listScales(
  { header, rows }: Table,
  column: number,
  places: ReadonlySet<number>,
  title: string,
): Scale[] {
  const below = rows
    .filter(({ cells }, place) => !places.has(place) && findScaleLabel(cells))
    .map(({ cells }) => ({ text: cells[column]!, source: `the row "${findScaleLabel(cells)}"` }));
  // Gradescope has such a column for each assignment. Others have it behind the grades.
  const own = header.findIndex((name) => plain(name) === `${plain(header[column]!)}maxpoints`);
  const isGrade = findColumn(header, 'grade') === column;
  const isNext = /^(?:max(?:imum)?(?:points|score|marks)?|outof|pointspossible)$/.test(
    plain(header[column + 1] ?? ''),
  );
  const highest =
    [own, isNext ? column + 1 : -1, isGrade ? findColumn(header, 'highestGrade') : -1].find(
      (index) => index >= 0,
    ) ?? -1;
  const beside = [...places].map((place) => {
    return { text: rows[place]!.cells[highest] ?? '', source: `the column "${header[highest]}"` };
  });
  const told = [...below, ...beside]
    .map(({ text, source }) => ({
      outOf: parseNumber(onlyPoints.exec(normalizeId(text))?.[1] ?? ''),
      source,
    }))
    .filter(({ outOf }) => outOf > 0);
  const name = normalizeId(header[column]!).replace(normalizeId(title), '');
  const found = (told.length > 0 ? scales.slice(0, -1) : scales).map((one) => one.exec(name)?.[1]);
  const outOf = percent.test(name) ? 100 : parseNumber(found.find(Boolean) ?? '');
  return outOf > 0 ? [{ outOf, source: 'its name' }, ...told] : told;
}

/** Whether a header speaks of something that can be a scale, and can be something else. */
export function isDoubtful(header: string, title: string): boolean {
  const name = normalizeId(header).replace(normalizeId(title), '');
  return doubtful.test(name) && !percent.test(name);
}
