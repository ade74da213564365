import { expect, it } from 'vitest';
import { fitLine, justifyLine, truncateAtWord, truncateLine } from './fit-line.ts';
import { line, lineWidth, plainText, span } from './line.ts';
import { wrapLine } from './wrap.ts';

const rows = (text: string, columns: number) => wrapLine(line(text), columns).map(plainText);

it('wraps between words', () => {
  expect(rows('one counter for the whole store', 12)).toEqual([
    'one counter',
    'for the',
    'whole store',
  ]);
});

it('truncates prose at a word boundary', () => {
  const truncateTo = (columns: number) =>
    plainText(truncateAtWord([span('one ', 'muted'), span('counter for all')], columns));
  expect(truncateTo(19)).toBe('one counter for all');
  expect(truncateTo(18)).toBe('one counter for …');
  expect(truncateTo(15)).toBe('one counter …');
  expect(truncateTo(12)).toBe('one counter…');
  expect(truncateTo(8)).toBe('one …');
  expect(truncateTo(3)).toBe('on…');
});

it('wraps Chinese between characters, but never starts a line with a comma', () => {
  expect(rows('修订号是整个存储的计数器，每一次', 24)).toEqual([
    '修订号是整个存储的计数',
    '器，每一次',
  ]);
});

it('keeps a word together across spans with different styles', () => {
  const spans = [span('the '), span('etcd', 'code'), span('ctl tool')];
  expect(wrapLine(spans, 9).map(plainText)).toEqual(['the', 'etcdctl', 'tool']);
});

it('breaks a long path at its separators', () => {
  expect(rows('kubernetes/pkg/scheduler/framework/plugins', 20)).toEqual([
    'kubernetes/pkg/',
    'scheduler/framework/',
    'plugins',
  ]);
});

it('breaks a long word anywhere if it has no separators', () => {
  expect(rows('aaaaaaaaaaaa', 5)).toEqual(['aaaaa', 'aaaaa', 'aa']);
});

it('keeps indentation and trims trailing spaces', () => {
  expect(rows('{\n  a: 1,   \n}', 20)).toEqual(['{', '  a: 1,', '}']);
});

it('never exceeds the column limit', () => {
  const text = 'Wide 宽 characters 字符, emoji 👩‍🚀 and é combine; a-very-long-name/with/joints.ts';
  for (let columns = 4; columns < 40; columns++) {
    for (const row of wrapLine(line(text), columns))
      expect(lineWidth(row)).toBeLessThanOrEqual(columns);
  }
});

it('truncates with an ellipsis and pads to the exact width', () => {
  expect(plainText(truncateLine(line('修订号计数器'), 6))).toBe('修订…');
  expect(lineWidth(fitLine(line('修订号计数器'), 6))).toBe(6);
});

it('truncates the left side to make room for the right', () => {
  expect(plainText(justifyLine(line('a long title'), line('100 %'), 14))).toBe('a long…  100 %');
});
