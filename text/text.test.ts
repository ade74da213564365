import { expect, it } from 'vitest';
import { cutAtWord, cutLine, fillLine, spreadLine } from './fill.ts';
import { line, lineWidth, plainText, span } from './line.ts';
import { wrapLine } from './wrap.ts';

const rows = (text: string, columns: number) => wrapLine(line(text), columns).map(plainText);

it('words stay whole', () => {
  expect(rows('one counter for the whole store', 12)).toEqual([
    'one counter',
    'for the',
    'whole store',
  ]);
});

it('prose that is too long ends with a whole word', () => {
  const cutTo = (columns: number) =>
    plainText(cutAtWord([span('one ', 'muted'), span('counter for all')], columns));
  expect(cutTo(19)).toBe('one counter for all');
  expect(cutTo(18)).toBe('one counter for …');
  expect(cutTo(15)).toBe('one counter …');
  expect(cutTo(12)).toBe('one counter…');
  expect(cutTo(8)).toBe('one …');
  expect(cutTo(3)).toBe('on…');
});

it('Chinese breaks between characters, but no line begins with a comma', () => {
  expect(rows('修订号是整个存储的计数器，每一次', 24)).toEqual([
    '修订号是整个存储的计数',
    '器，每一次',
  ]);
});

it('a word of several looks is still one word', () => {
  const spans = [span('the '), span('etcd', 'code'), span('ctl tool')];
  expect(wrapLine(spans, 9).map(plainText)).toEqual(['the', 'etcdctl', 'tool']);
});

it('a path that is too long breaks at its joints', () => {
  expect(rows('kubernetes/pkg/scheduler/framework/plugins', 20)).toEqual([
    'kubernetes/pkg/',
    'scheduler/framework/',
    'plugins',
  ]);
});

it('what has no joint breaks anywhere', () => {
  expect(rows('aaaaaaaaaaaa', 5)).toEqual(['aaaaa', 'aaaaa', 'aa']);
});

it('indentation survives, blanks at the end do not', () => {
  expect(rows('{\n  a: 1,   \n}', 20)).toEqual(['{', '  a: 1,', '}']);
});

it('no line is wider than it may be', () => {
  const text = 'Wide 宽 characters 字符, emoji 👩‍🚀 and é combine; a-very-long-name/with/joints.ts';
  for (let columns = 4; columns < 40; columns++)
    for (const row of wrapLine(line(text), columns))
      expect(lineWidth(row)).toBeLessThanOrEqual(columns);
});

it('a cut line ends in an ellipsis and keeps its width', () => {
  expect(plainText(cutLine(line('修订号计数器'), 6))).toBe('修订…');
  expect(lineWidth(fillLine(line('修订号计数器'), 6))).toBe(6);
});

it('left gives way to right', () => {
  expect(plainText(spreadLine(line('a long title'), line('100 %'), 14))).toBe('a long…  100 %');
});
