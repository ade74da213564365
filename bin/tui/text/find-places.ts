import { foldWidth, hasWide, type Line, plainText } from '../../../text/index.ts';

/** Some letters of one row. */
export interface Stretch {
  readonly row: number;
  readonly from: number;
  readonly to: number;
}

/** Where a query stands in wrapped lines, ignoring case and width. A word of wide characters can go on in the next row. */
export function findPlaces(lines: readonly Line[], query: string): Stretch[][] {
  if (!query) return [];
  const pattern = patternOf(query);
  const rows = lines.map((each) => foldWidth(plainText(each)));
  const canBeBroken = hasWideScript(query);
  return rows.flatMap((text, row) => [
    ...Array.from(text.matchAll(pattern), ({ index, 0: found }) => [
      { row, from: index, to: index + found.length },
    ]),
    ...(canBeBroken ? findBroken(rows, row, pattern) : []),
  ]);
}

/** Beside a wide character, people do not type the blank or the backtick that the text has there. */
function patternOf(query: string): RegExp {
  const letters = [...query];
  const source = letters.map((letter, index) => {
    const isLoose =
      hasWideScript(letter + (letters[index + 1] ?? '')) && index < letters.length - 1;
    return foldWidth(letter).replace(/[\\^$.*+?()[\]{}|]/, '\\$&') + (isLoose ? '[ `]*' : '');
  });
  return new RegExp(source.join(''), 'giu');
}

/** Full-width letters, digits and spaces only stand for the ASCII ones. */
function hasWideScript(text: string): boolean {
  return hasWide(text.replace(/[０-９Ａ-Ｚａ-ｚ\u3000]/g, ''));
}

function findBroken(rows: readonly string[], row: number, pattern: RegExp): Stretch[][] {
  const below = cellsOf(rows[row + 1] ?? '');
  return cellsOf(rows[row]!).flatMap((upper, column) => {
    const lower = below[column];
    if (!lower) return [];
    const end = upper.text.length + 1;
    return [...`${upper.text} ${lower.text}`.matchAll(pattern)]
      .filter(({ index, 0: found }) => index < end - 1 && index + found.length > end)
      .map(({ index, 0: found }) => [
        { row, from: upper.at + index, to: upper.at + upper.text.length },
        { row: row + 1, from: lower.at, to: lower.at + index + found.length - end },
      ]);
  });
}

/** The texts between the bars of a table, a callout or a question, each with where it begins. */
function cellsOf(row: string): { readonly text: string; readonly at: number }[] {
  let next = 0;
  return row.split(/[│┃]/).map((cell) => {
    const at = next + cell.length - cell.trimStart().length;
    next += cell.length + 1;
    return { text: cell.trim(), at };
  });
}
