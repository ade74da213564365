import { foldWidth, hasWideChar, type Line, plainText } from '../../text/index.ts';

/** A range of characters in one row. */
export interface TextRange {
  readonly row: number;
  readonly from: number;
  readonly to: number;
}

/**
 * Finds a query in wrapped lines, ignoring case and character width. Returns each match's ranges,
 * since a word in a wide script such as Chinese can continue on the next row.
 */
export function findMatchRanges(lines: readonly Line[], query: string): TextRange[][] {
  if (!query) return [];
  const pattern = toSearchPattern(query);
  const rows = lines.map((each) => foldWidth(plainText(each)));
  const canWrap = hasWideScript(query);
  return rows.flatMap((text, row) => [
    ...Array.from(text.matchAll(pattern), ({ index, 0: match }) => [
      { row, from: index, to: index + match.length },
    ]),
    ...(canWrap ? findWrappedMatches(rows, row, pattern) : []),
  ]);
}

/**
 * Builds the search pattern. Spaces and backticks next to a wide character are optional, because
 * users don't type them.
 */
function toSearchPattern(query: string): RegExp {
  const characters = [...query];
  const source = characters.map((character, index) => {
    const allowsGap =
      hasWideScript(character + (characters[index + 1] ?? '')) && index < characters.length - 1;
    return RegExp.escape(foldWidth(character)) + (allowsGap ? '[ `]*' : '');
  });
  return new RegExp(source.join(''), 'giu');
}

/**
 * Full-width letters, digits and spaces don't count, since they only stand for their ASCII forms.
 */
function hasWideScript(text: string): boolean {
  return hasWideChar(text.replace(/[０-９Ａ-Ｚａ-ｚ\u3000]/g, ''));
}

function findWrappedMatches(rows: readonly string[], row: number, pattern: RegExp): TextRange[][] {
  const below = splitCells(rows[row + 1] ?? '');
  return splitCells(rows[row]!).flatMap((upper, column) => {
    const lower = below[column];
    if (!lower) return [];
    const end = upper.text.length + 1;
    return [...`${upper.text} ${lower.text}`.matchAll(pattern)]
      .filter(({ index, 0: match }) => index < end - 1 && index + match.length > end)
      .map(({ index, 0: match }) => [
        { row, from: upper.at + index, to: upper.at + upper.text.length },
        { row: row + 1, from: lower.at, to: lower.at + index + match.length - end },
      ]);
  });
}

/**
 * Splits a row at the borders of tables, callouts and questions, and returns each cell's text and
 * offset.
 */
function splitCells(row: string): { readonly text: string; readonly at: number }[] {
  let next = 0;
  return row.split(/[│┃]/).map((cell) => {
    const at = next + cell.length - cell.trimStart().length;
    next += cell.length + 1;
    return { text: cell.trim(), at };
  });
}
