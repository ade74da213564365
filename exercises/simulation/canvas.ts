import { type Cell, pictureSize, type Tone, toSpans } from './picture.ts';
import { textWidth } from './text-width.ts';

/** A run of text in one tone (style). `plain` is the default. */
interface Segment<Style> {
  readonly text: string;
  readonly tone: Style | 'plain';
}

/**
 * A grid for drawing text at given positions. Later writes overwrite earlier ones. A double-width
 * character takes two cells, the second of which has no text.
 */
export class Canvas<Style = Tone> {
  private readonly cells: (Segment<Style> | undefined)[][];

  constructor(
    private readonly columns: number = pictureSize.columns,
    rows: number = pictureSize.rows,
  ) {
    this.cells = Array.from({ length: rows }, () => []);
  }

  /** Writes `text` at a zero-based position, clipping whatever falls outside the canvas. */
  put(column: number, row: number, text: string, tone: Style | 'plain' = 'plain'): void {
    const cells = this.cells[row];
    if (!cells) return;
    let x = column;
    for (const character of text) {
      const end = x + textWidth(character);
      if (x >= 0 && end <= this.columns) {
        // Overwriting half of a double-width character erases the other half.
        if (cells[x]?.text === '') cells[x - 1] = undefined;
        if (cells[end]?.text === '') cells[end] = undefined;
        cells[end - 1] = { text: '', tone };
        cells[x] = { text: character, tone };
      }
      x = end;
    }
  }

  /** Writes a table from row `top` down, with `gap` columns between the phrases of a cell. */
  putRows(
    this: Canvas,
    columns: readonly number[],
    top: number,
    rows: readonly (readonly Cell[])[],
    gap = 1,
  ): void {
    for (const [y, cells] of rows.entries()) {
      for (const [i, cell] of cells.entries()) {
        let x = columns[i]!;
        for (const { text, tone } of toSpans(cell)) {
          this.put(x, top + y, text, tone);
          x += textWidth(text) + gap;
        }
      }
    }
  }

  /**
   * Draws a box. `glyphs` holds its four corners, row by row, then its horizontal and vertical
   * lines: `╭╮╰╯─│`.
   */
  frame(
    [column, row]: readonly [column: number, row: number],
    [columns, rows]: readonly [columns: number, rows: number],
    glyphs: string,
    tone?: Style,
  ): void {
    const [topLeft, topRight, bottomLeft, bottomRight, horizontal = '', vertical = ''] = glyphs;
    const right = column + columns - 1;
    const bottom = row + rows - 1;
    const line = horizontal.repeat(columns - 2);
    this.put(column, row, `${topLeft}${line}${topRight}`, tone);
    this.put(column, bottom, `${bottomLeft}${line}${bottomRight}`, tone);
    for (let y = row + 1; y < bottom; y++) {
      this.put(column, y, vertical, tone);
      this.put(right, y, vertical, tone);
    }
  }

  /** Returns the canvas as lines, without the empty space on the right and at the bottom. */
  lines(): Segment<Style>[][] {
    const lastUsedRow = this.cells.findLastIndex((cells) => cells.length > 0);
    return this.cells.slice(0, lastUsedRow + 1).map(joinCells);
  }
}

/** Merges adjacent cells that have the same tone. */
function joinCells<Style>(cells: readonly (Segment<Style> | undefined)[]): Segment<Style>[] {
  const segments: { text: string; tone: Style | 'plain' }[] = [];
  const blank = { text: ' ', tone: 'plain' } as const;
  for (const { text, tone } of Array.from(cells, (cell) => cell ?? blank)) {
    const last = segments.at(-1);
    if (last?.tone === tone) last.text += text;
    else segments.push({ text, tone });
  }
  return segments;
}
