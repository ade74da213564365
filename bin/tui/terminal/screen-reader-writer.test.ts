import { expect, it } from 'vitest';
import { ScreenReaderWriter } from './screen-reader-writer.ts';

/** Returns the output for each frame. */
function announce(...frames: readonly string[][]): string[] {
  const outputs: string[] = [];
  let output = '';
  const writer = new ScreenReaderWriter((text) => {
    output += text;
  });
  for (const lines of frames) {
    output = '';
    writer.draw(lines);
    outputs.push(output);
  }
  return outputs;
}

it('announces the first frame in full, without styles, links or blank lines', () => {
  expect(
    announce(['\u001b[1mmy-cluster\u001b[0m', '', '\u001b]8;;file:///a\u0007a.ts\u001b]8;;\u0007']),
  ).toEqual(['my-cluster\na.ts\n']);
});

it('announces the newly selected line, not the previous one', () => {
  expect(announce(['▸ one', '  two', '  three'], ['  one', '▸ two', '  three'])[1]).toBe(
    'Selected: two\n',
  );
});

it('announces the lines that scroll into view', () => {
  expect(announce(['10 %', 'a', 'b', 'c'], ['25 %', 'b', 'c', 'd'])[1]).toBe('d\n');
});

it('skips borders and rules, and recognizes a selection after a border', () => {
  expect(announce(['The problem', '───────────', '┃', '┃ ▸ 1. Yes.', '┃   2. No.'])).toEqual([
    'The problem\nSelected: 1. Yes.\n2. No.\n',
  ]);
});

it('stays silent for an identical frame, but announces one that comes back', () => {
  expect(announce(['a'], ['a'], ['b'], ['a'])).toEqual(['a\n', '', 'b\n', 'a\n']);
});

it('announces an additional copy of a line', () => {
  expect(announce(['✓ Passed'], ['✓ Passed', '✓ Passed'])[1]).toBe('✓ Passed\n');
});
