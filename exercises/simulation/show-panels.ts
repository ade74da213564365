import { Canvas } from './canvas.ts';
import { joinLines, padLine, widthOf } from './line-layout.ts';
import type { Card, CardsPanel, Drawing, StepsPanel, TablePanel } from './panel.ts';
import { type Line, pictureSize, type Span, span, type Tone, toSpans } from './picture.ts';
import { textWidth } from './text-width.ts';

/** A panel that can also be drawn as text. Cards without `columns` take one line each. */
export type TextPanel = StepsPanel | TextTable | (CardsPanel & { readonly columns?: Columns });

/** A table with its layout in the terminal, where cells can't wrap as they do on a phone. */
export interface TextTable extends TablePanel {
  readonly columns: Columns;
  /** The number of rows to leave room for, so that whatever follows stays put. */
  readonly capacity?: number;
  /** The number of spaces between the phrases of a cell. The default is 1. */
  readonly gap?: number;
}

/** Where each column starts. It doesn't depend on the contents, so it can't move between frames. */
type Columns = readonly number[];

const phraseGap = 2;

/** Returns the panels and their text, which has a blank line between the groups. */
export function showPanels(...groups: readonly (readonly TextPanel[])[]): Drawing {
  const lines = groups.flatMap((group, i) => [...(i > 0 ? [[]] : []), ...group.flatMap(drawPanel)]);
  const canvas = new Canvas();
  for (const [y, line] of lines.entries()) {
    canvas.putRows([0], y, [[line]], 0);
    if (widthOf(line) > pictureSize.columns) canvas.put(pictureSize.columns - 1, y, '…', 'dim');
  }
  return { picture: canvas.lines(), panels: groups.flat() };
}

function drawPanel(panel: TextPanel): Line[] {
  if (panel.kind === 'table') return drawTable(panel);
  if (panel.kind === 'steps') return drawSteps(panel);
  const cards = panel.cards.map(listPhrases);
  return panel.columns
    ? drawSideBySide(cards, panel.columns)
    : cards.map((phrases) => joinPhrases(phrases, phraseGap));
}

function drawTable({ header, rows, legend, columns, capacity = 0, gap = 1 }: TextTable): Line[] {
  const headers = header ? [header.map((cell) => tint(toSpans(cell), 'dim'))] : [];
  const blanks = Array.from({ length: capacity - rows.length }, () => []);
  const lines = [...headers, ...rows, ...blanks].map((row) =>
    alignCells(
      row.map((cell) => joinPhrases(toSpans(cell), gap)),
      columns,
    ),
  );
  return legend ? [...lines, [span(legend.join(' '.repeat(phraseGap)), 'dim')]] : lines;
}

function drawSteps({ steps }: StepsPanel): Line[] {
  const nameWidth = Math.max(...steps.map(({ name }) => textWidth(name)));
  return steps.map(({ mark = span('·', 'dim'), name, facts }) => [
    mark,
    span(' '),
    ...padLine([span(name, 'strong')], nameWidth + phraseGap),
    ...joinPhrases(facts, phraseGap),
  ]);
}

function drawSideBySide(cards: readonly Line[], columns: Columns): Line[] {
  const height = Math.max(...cards.map(({ length }) => length));
  return Array.from({ length: height }, (_, y) =>
    alignCells(
      cards.map((phrases) => phrases.slice(y, y + 1)),
      columns,
    ),
  );
}

/** A cell that is too wide pushes the next one aside, so that neither loses any text. */
function alignCells(cells: readonly Line[], columns: Columns): Line {
  let row: Line = [];
  for (const [i, cell] of cells.entries()) {
    const firstFree = row.length > 0 ? widthOf(row) + 1 : 0;
    if (widthOf(cell) > 0) row = [...padLine(row, Math.max(columns[i]!, firstFree)), ...cell];
  }
  return row;
}

function listPhrases({ name, facts, tone = 'plain' }: Card): Line {
  return [span(name, 'strong'), ...tint(facts, tone)];
}

function joinPhrases(phrases: readonly Span[], gap: number): Line {
  return joinLines(
    phrases.map((phrase) => [phrase]),
    gap,
  );
}

/** Applies a tone to the phrases that have none of their own. */
function tint(phrases: readonly Span[], tone: Tone): Line {
  return phrases.map((phrase) => (phrase.tone === 'plain' ? { ...phrase, tone } : phrase));
}
