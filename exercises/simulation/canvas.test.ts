import { describe, expect, it } from 'vitest';
import { Canvas } from './canvas.ts';
import { span } from './picture.ts';

describe('Canvas', () => {
  it('merges adjacent cells of the same tone and fills gaps with spaces', () => {
    const canvas = new Canvas(10, 3);
    canvas.put(1, 0, 'ab', 'good');
    canvas.put(3, 0, 'c', 'good');
    canvas.put(6, 0, 'd');
    expect(canvas.lines()).toEqual([[span(' '), span('abc', 'good'), span('  d')]]);
  });

  it('overwrites earlier text', () => {
    const canvas = new Canvas(10, 1);
    canvas.put(0, 0, '-----', 'dim');
    canvas.put(2, 0, '>', 'accent');
    expect(canvas.lines()).toEqual([[span('--', 'dim'), span('>', 'accent'), span('--', 'dim')]]);
  });

  it('clips text outside its bounds', () => {
    const canvas = new Canvas(4, 1);
    canvas.put(-1, 0, 'ab');
    canvas.put(3, 0, 'xyz');
    canvas.put(0, 5, 'below');
    expect(canvas.lines()).toEqual([[span('b  x')]]);
  });

  it('keeps empty lines above the last used one', () => {
    const canvas = new Canvas(4, 3);
    canvas.put(0, 1, 'x');
    expect(canvas.lines()).toEqual([[], [span('x')]]);
  });

  it.each([
    [0, 'x', 'x 点'],
    [1, 'x', ' x点'],
    [1, '键', ' 键 '],
    [4, 'x', '节点x'],
    [4, '键', '节点'],
  ])('keeps double-width characters whole when column %i gets %s', (column, text, expected) => {
    const canvas = new Canvas(5, 1);
    canvas.put(0, 0, '节点');
    canvas.put(column, 0, text);
    expect(canvas.lines()).toEqual([[span(expected)]]);
  });

  it('draws a box', () => {
    const canvas = new Canvas(5, 3);
    canvas.frame([1, 0], [4, 3], '╭╮╰╯─│', 'dim');
    const rows = canvas.lines().map((row) => row.map(({ text }) => text).join(''));
    expect(rows).toEqual([' ╭──╮', ' │  │', ' ╰──╯']);
  });
});
