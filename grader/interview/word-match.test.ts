import { expect, it } from 'vitest';
import { guessByWords } from './word-match.ts';

const lines = [
  'if (pod.deletionTimestamp) return;',
  'if (a < b) {',
  'evict(pod);',
  'count(pod);',
].map((text, index) => ({ number: index + 1, text, isProvided: false }));

it.each([
  ['ignores a deleted Pod', 1, 1],
  ['evicts the oldest Pod', 2, 1],
  ['prefers the oldest one', 2, 0],
  ['ignores a deleted Pod', 4, 0],
])('rates the chance that "%s" leads to line %i as %i', (question, line, chance) => {
  expect(guessByWords(question, lines, [line])).toBe(chance);
});
