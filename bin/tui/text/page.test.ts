import { expect, it } from 'vitest';
import { line, plainText, span } from '../../../text/line.ts';
import { pageOf, percent, positionAt, topOf } from './page.ts';
import { markMatches, matchesIn } from './search.ts';

it('a place in a text survives another width', () => {
  const block = (count: number) => Array.from({ length: count }, () => line('x'));
  const wide = pageOf([block(3), block(4), block(9)], 5);
  const narrow = pageOf([block(6), block(8), block(18)], 5);
  const position = positionAt(6, wide);
  expect(position).toEqual({ block: 1, line: 2 });
  expect(topOf(position, narrow)).toBe(9);
});

it('a text that fits is seen whole', () => {
  const page = pageOf([[line('a')]], 5);
  expect(topOf({ block: 7, line: 3 }, page)).toBe(0);
  expect(percent(page, 0)).toBe(100);
});

it('a search finds words whatever their capitals, over the borders of looks', () => {
  const spans = [span('Revi'), span('sions', 'code'), span(' and revisions')];
  expect(matchesIn([spans, line('none')], 'REVISION')).toEqual([0]);
  const hits = markMatches(spans, 'revision').filter((part) => part.as?.includes('match'));
  expect(plainText(hits)).toBe('Revisionrevision');
});
