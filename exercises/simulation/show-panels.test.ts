import { expect, it } from 'vitest';
import { banner, type Drawing } from './panel.ts';
import { line, span } from './picture.ts';
import { showPanels, type TextPanel, type TextTable } from './show-panels.ts';

function formatLines({ picture }: Drawing): string[] {
  return picture.map((row) => row.map(({ text }) => text).join(''));
}

function draw(...panels: TextPanel[]): string[] {
  return formatLines(showPanels(panels));
}

function table(rows: TextTable['rows'], options: Partial<TextTable> = {}): TextTable {
  return { kind: 'table', widths: [1, 1, 1], columns: [0, 8, 16], rows, ...options };
}

it('returns the panels unchanged, and puts a blank line between the groups', () => {
  const title = banner('Job sum', 'completions 5', '', 'parallelism 2');
  const pods = table([['a', 'Running', line('w1', 'w2')]], {
    header: ['Pod', 'phase'],
    legend: ['w web', 'd db'],
  });
  const drawing = showPanels([title], [pods]);
  expect(drawing.panels).toEqual([title, pods]);
  expect(formatLines(drawing)).toEqual([
    'Job sum  completions 5  parallelism 2',
    '',
    'Pod     phase',
    'a       Running w1 w2',
    'w web  d db',
  ]);
});

it('keeps the columns in place whatever the cells hold, including Chinese text', () => {
  const frames = ['', 'a', 'web-100', '运行中'].flatMap((text) => draw(table([[text, text, '|']])));
  expect(frames).toEqual([
    '                |',
    'a       a       |',
    'web-100 web-100 |',
    '运行中  运行中  |',
  ]);
});

it('lets a long cell push only its neighbor aside, without losing text', () => {
  const rows = [
    ['a-long-name', 'ok', '|'],
    ['a', 'ok', '|'],
  ];
  expect(draw(table(rows))).toEqual(['a-long-name ok  |', 'a       ok      |']);
});

it('keeps what follows a growing table on the same line', () => {
  const drawRows = (...rows: string[][]) => draw(table(rows, { capacity: 2 }), banner('store'));
  expect(drawRows(['a'])).toEqual(['a', '', 'store']);
  expect(drawRows(['a'], ['b'])).toEqual(['a', 'b', 'store']);
});

it('separates the phrases of a cell by the given gap', () => {
  expect(draw(table([[line('a', '', 'b')]], { gap: 2 }))).toEqual(['a  b']);
});

it('draws cards side by side if they have columns', () => {
  const cards = [
    { name: 'left', facts: line('1') },
    { name: 'right', facts: line('2', '3') },
  ];
  expect(draw({ kind: 'cards', columns: [0, 6], cards })).toEqual([
    'left  right',
    '1     2',
    '      3',
  ]);
});

it('aligns the facts of steps, and marks a step that is not reached yet with a dot', () => {
  const steps = [
    { name: 'watch', mark: span('✓'), facts: line('a', 'b') },
    { name: '队列', facts: line('c') },
  ];
  expect(draw({ kind: 'steps', steps })).toEqual(['✓ watch  a  b', '· 队列   c']);
});

it("applies a card's tone to its plain facts, and dims a plain header", () => {
  const card = { name: 'a', facts: line('down', span('ok', 'good')), tone: 'warn' } as const;
  const { picture } = showPanels([
    { kind: 'cards', cards: [card] },
    table([], { header: ['Pod'] }),
  ]);
  expect(picture.flat().filter(({ text }) => text.trim())).toEqual([
    span('a', 'strong'),
    span('down', 'warn'),
    span('ok', 'good'),
    span('Pod', 'dim'),
  ]);
});

it('ends a line that is too wide with an ellipsis', () => {
  expect(draw(banner('x'.repeat(76)), banner('x'.repeat(77)), banner('宽'.repeat(39)))).toEqual([
    'x'.repeat(76),
    `${'x'.repeat(75)}…`,
    `${'宽'.repeat(37)} …`,
  ]);
});
