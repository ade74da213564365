// Finds the column for an assignment's grades in a teacher's table, and the column's scale (its
// maximum points). Headers rarely match the assignment's title exactly, so the text that platforms
// add around it, called decorations here, is stripped before comparing.
import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import { normalizeId } from '../../../inputs/common/normalize.ts';
import { addsTopic, isOtherWork, isPartOfTitle } from '../../../inputs/tables/assignment-title.ts';
import { findColumn } from '../../../inputs/tables/column-kinds.ts';
import { groupedNumber, parseMaximum } from '../../../inputs/tables/numbers.ts';
import { columnLetters } from '../../../inputs/tables/sheet-xml.ts';
import type { Table } from '../../../inputs/tables/table.ts';

const number = String.raw`(${groupedNumber}|\d+(?:[.,]\d+)?)`;
const unit = String.raw`(?:points?|pts?|p|marks|punkte|pkt|puntos|punti|punten|分|点)\.?`;
// Matches the text before a maximum, such as `/` or `out of`, but not in `due 30/11` or
// `part 1 of 2`.
const outOf = String.raw`(?:(?<!\d)/|\b(?:out of|(?<!\d )of|von|sur|max[a-z]*\.?(?: points)?|total pts))[: ]*`;

/** The text that platforms and people add around a title, matched against a normalized header. */
const decorations = [
  // Blackboard: `Week 1 [Total Pts: 20 Score] |4711`. Brightspace: `Week 1 Points Grade <Numeric MaxPoints:20>`.
  /\[.*?\]|<.*?>|\|\d+$|points grade/g,
  // Moodle: `Assignment: Week 1 (Real)`.
  /\([^()]*\)\s*$/,
  new RegExp(`${outOf}${number}\\s*$|[\\s,-]+(?:${unit}|score|grade|%)\\s*$`),
  /^[^:]+:/,
];

/** The ways a header can state the maximum points. The first match wins. */
const scalePatterns = [
  new RegExp(`${outOf}(?:up to )?${number}(?![\\d.,]*\\s*[%/])`),
  new RegExp(`[([]\\s*${number}\\s*${unit}\\s*[)\\]]`),
  // A longer number is a year or an internal id.
  /[([](?:0 ?[-–] ?)?(\d\d?(?:[.,]\d+)?|100)[)\]]/,
];
const onlyPoints = new RegExp(`^(?:${outOf})?${number} ?(?:${unit})?$`);
const percent =
  /(?:^|[^\d\s])\s*%|\b100 ?%|\b(?:percent(?:age)?|prozent|pourcentage|porcentaje)\b(?!.*\|\d+$)/;
/**
 * Matches ambiguous headers: a weight rather than a scale, letters rather than points, or a date.
 */
const ambiguousPattern =
  /\d ?%|\b(?:letter|feedback|text|note|stufe|complete\/incomplete|percentage)[)\]>]|\(\d+\/\d+\)/;
const maxPointsLabel =
  /^(?:points possible|possible points|(?:max(?:imum|\.)? ?|total )?(?:points|score|marks)|max(?:imum|\.)?|out of|(?:max(?:\.|imale)? |mogliche )?punkt(?:e|zahl)|bareme|puntos|满分)\s*:?$/;

const normalize = (text: string) =>
  normalizeId(text).replace(/[^\p{L}\p{N}]+|(?<!\d)0+(?=\d)/gu, '');

/** Strips the decorations from a header one by one, and returns the result of each step. */
function undecorate(header: string): string[] {
  let rest = normalizeId(header);
  return decorations.map((decoration) => {
    rest = rest.replace(decoration, '').trim();
    return rest;
  });
}

/**
 * Lists the columns that match a name, using the first rule that any column satisfies: the exact
 * name, the name ignoring case and punctuation, the name with decorations or a topic, or one part
 * of a name such as `Week 5: Where a Pod fits`.
 */
export function listMatchingColumns(header: readonly string[], name: string): number[] {
  const matchesUndecorated = (text: string) =>
    undecorate(text).some((rest) => normalize(rest) === normalize(name));
  // "Week 1.1" is not "Week 11".
  const numbers = (text: string) => `${text.match(/\d+/g)?.map(Number) ?? ''}`;
  const hasNumbers = (text: string) => `,${numbers(text)},`.includes(`,${numbers(name)},`);
  const hasMatchingNumbers = (text: string) =>
    normalize(name) !== '' && (!numbers(name) || hasNumbers(text));
  const isDecorated = (text: string) => hasMatchingNumbers(text) && matchesUndecorated(text);
  // "Week 4: Where a Pod fits" has the same topic, but is a different week.
  const matchesTitlePart = (text: string) => {
    const variants = undecorate(text);
    const hasOwnLabel = /\d[^:]*:/.test(variants.at(-2)!);
    return (hasOwnLabel ? variants.slice(0, -1) : variants).some((form) =>
      isPartOfTitle(form, name),
    );
  };
  const rules = [
    (text: string) => text === name,
    (text: string) => hasMatchingNumbers(text) && normalize(text) === normalize(name),
    (text: string) => isDecorated(text) || undecorate(text).some((rest) => addsTopic(rest, name)),
    matchesTitlePart,
  ];
  const matchesByRule = rules.map((rule) =>
    [...header.keys()].filter((index) => rule(header[index]!)),
  );
  const columns = matchesByRule.find(({ length }) => length > 0) ?? [];
  const isOther = (index: number) =>
    !isDecorated(header[index]!) && isOtherWork(header[index]!, name);
  return columns.every(isOther) ? [] : columns;
}

/**
 * Finds the grade column by name, or by letter if the teacher specified it. Throws ClassInputError
 * rather than guess.
 */
export function findGradeColumn(
  { header, path }: Table,
  name: string,
  isExplicit: boolean,
): number {
  const letters = header.map((_, index) => columnLetters(index + 1));
  const matches = listMatchingColumns(header, name);
  if (matches.length === 1) return matches[0]!;
  if (matches.length === 0 && isExplicit && letters.includes(name)) return letters.indexOf(name);
  const list = (columns: number[]) =>
    columns.map((index) => `\n  ${letters[index]}  ${header[index]}`);
  const named = [...header.keys()].filter((index) => header[index]);
  throw new ClassInputError(
    matches.length > 0
      ? `${path} has ${matches.length} columns for "${name}":${list(matches).join('')}`
      : `${path} has no column "${name}". Its columns are:${list(named).join('')}`,
    `Choose one by passing its name or letter to --column${matches.length > 0 ? '' : ', or add the column to the table'}.`,
  );
}

/** A column's maximum points, and where in the table they're stated. */
export interface Scale {
  readonly outOf: number;
  readonly source: string;
}

/**
 * Returns the label of a row that lists the columns' maximum points, or undefined for any other
 * row.
 */
export function findScaleLabel(cells: readonly string[]): string | undefined {
  return cells.find((cell) => maxPointsLabel.test(normalizeId(cell)));
}

/**
 * Lists every scale that the table states for a column: in its header, in a row such as "Points
 * possible", or in a column of maximum points. `learnerRows` are the indexes of the students' rows.
 * Throws ClassInputError if a number is ambiguous.
 */
export function listScales(
  { header, rows, path }: Table,
  column: number,
  learnerRows: ReadonlySet<number>,
  title: string,
): Scale[] {
  const fromRows = rows
    .filter(({ cells }, rowIndex) => !learnerRows.has(rowIndex) && findScaleLabel(cells))
    .map(({ cells }) => ({ text: cells[column]!, source: `the row "${findScaleLabel(cells)}"` }));
  // Gradescope has a "Max Points" column for each assignment. Other platforms put it right after
  // the grades.
  const gradescopeColumn = header.findIndex(
    (name) => normalize(name) === `${normalize(header[column]!)}maxpoints`,
  );
  const isGrade = findColumn(header, 'grade') === column;
  const isNext = /^(?:max(?:imum)?(?:points|score|marks)?|outof|pointspossible)$/.test(
    normalize(header[column + 1] ?? ''),
  );
  const maxColumn =
    [
      gradescopeColumn,
      isNext ? column + 1 : -1,
      isGrade ? findColumn(header, 'highestGrade') : -1,
    ].find((index) => index >= 0) ?? -1;
  const fromColumn = [...learnerRows].map((rowIndex) => {
    return {
      text: rows[rowIndex]!.cells[maxColumn] ?? '',
      source: `the column "${header[maxColumn]}"`,
    };
  });
  const where = `${path}, column "${header[column]}"`;
  const stated = [...fromRows, ...fromColumn]
    .map(({ text, source }) => ({
      outOf: parseMaximum(onlyPoints.exec(normalizeId(text))?.[1] ?? '', where),
      source,
    }))
    .filter(({ outOf }) => outOf > 0);
  const name = normalizeId(header[column]!).replace(normalizeId(title), '');
  const captures = (stated.length > 0 ? scalePatterns.slice(0, -1) : scalePatterns).map(
    (pattern) => pattern.exec(name)?.[1],
  );
  const outOf = percent.test(name) ? 100 : parseMaximum(captures.find(Boolean) ?? '', where);
  return outOf > 0 ? [{ outOf, source: 'its name' }, ...stated] : stated;
}

/**
 * Returns whether a header contains something that may or may not be a scale, such as `20%` or
 * `(30/11)`.
 */
export function isScaleAmbiguous(header: string, title: string): boolean {
  const name = normalizeId(header).replace(normalizeId(title), '');
  return ambiguousPattern.test(name) && !percent.test(name);
}
