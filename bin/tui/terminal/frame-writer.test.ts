import { beforeEach, expect, it } from 'vitest';
import { FrameWriter } from './frame-writer.ts';

let written: string[];
let writer: FrameWriter;
beforeEach(() => {
  written = [];
  writer = new FrameWriter((text) => written.push(text));
});

const draw = (...lines: string[]) => writer.draw(lines);

const synchronized = (text: string) => `\u001b[?2026h${text}\u001b[?2026l`;

it('clears the screen and writes the first frame in full', () => {
  draw('a', 'b');
  expect(written).toEqual([synchronized('\u001b[2J\u001b[1;1H\u001b[Ka\u001b[2;1H\u001b[Kb')]);
});

it('only writes the lines that changed', () => {
  draw('a', 'b', 'c');
  draw('a', 'x', 'c');
  expect(written[1]).toBe(synchronized('\u001b[2;1H\u001b[Kx'));
});

it('writes nothing for an identical frame', () => {
  draw('a');
  draw('a  ');
  expect(written).toHaveLength(1);
});

it('erases lines that were removed', () => {
  draw('a', 'b');
  draw('a');
  expect(written[1]).toBe(synchronized('\u001b[2;1H\u001b[K'));
});

it('redraws everything after being invalidated', () => {
  draw('a');
  writer.invalidate();
  draw('a');
  expect(written[1]).toBe(written[0]);
});
