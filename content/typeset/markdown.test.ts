import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectGolden } from '../../bin/tui/testing/golden.ts';
import { lineWidth, plainText } from '../../text/line.ts';
import { highlight } from './highlight.ts';
import { parseMarkdown } from './parse.ts';
import { typesetAll } from './typeset.ts';
import type { TypesetOptions } from './typeset-options.ts';

const folder = import.meta.dirname;
const sample = readFileSync(`${folder}/golden/sample.md`, 'utf8');
const render = (options: TypesetOptions, markdown = sample) =>
  typesetAll(parseMarkdown(markdown), options).map(plainText).join('\n');

it.each([76, 40])('renders Markdown at %i columns', (width) => {
  expectGolden(folder, `sample-${width}`, render({ width }));
});

it('keeps backticks when color is off, and replaces a diagram with its alt text for screen readers', () => {
  expectGolden(
    folder,
    'sample-spoken',
    render({ width: 60, showBackticks: true, screenReader: true }),
  );
});

it('renders a checkbox once in both tight and loose lists', () => {
  expect(render({ width: 40 }, '- [x] done\n- [ ] open')).toBe('[x] done\n[ ] open');
  expect(render({ width: 40 }, '- [x] done\n\n- [ ] open')).toBe('[x] done\n[ ] open');
});

it("shows a link's URL unbroken in printed output", () => {
  const link = 'See [the guide](https://etcd.io/docs/v3.4/learning/).';
  expect(render({ width: 20, printed: true }, link)).toBe(
    'See the guide\n<https://etcd.io/docs/v3.4/learning/>.',
  );
  expect(render({ width: 20 }, link)).toBe('See the guide.');
});

it('fits everything except diagrams within the page width', () => {
  const prose = sample.replace(/```diagram[\s\S]*?```/, '');
  for (let width = 24; width <= 90; width += 3) {
    for (const row of typesetAll(parseMarkdown(prose), { width }))
      expect(lineWidth(row)).toBeLessThanOrEqual(width);
  }
});

it('leaves the text unchanged when highlighting', () => {
  expect(render({ width: 76, highlight })).toBe(render({ width: 76 }));
});

it('highlights keywords, strings and comments', () => {
  const [row] = highlight("const a = 'x'; // why", 'ts')!;
  expect(row?.filter((part) => part.as).map((part) => [part.text, part.as?.[0]])).toEqual([
    ['const', 'keyword'],
    ["'x'", 'string'],
    ['// why', 'comment'],
  ]);
});

it('does not highlight an unknown language', () => {
  expect(highlight('x', 'befunge')).toBeNull();
});
