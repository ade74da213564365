import { expect, it } from 'vitest';
import { shuffleChoices } from './shuffle-choices.ts';

const ids = Array.from({ length: 300 }, (_, index) => `question-${index}`);

it('keeps every choice and always returns the same order', () => {
  const shuffled = shuffleChoices('why-so', ['a', 'b', 'c', 'd']);
  expect([...shuffled].sort()).toEqual(['a', 'b', 'c', 'd']);
  expect(shuffleChoices('why-so', ['a', 'b', 'c', 'd'])).toEqual(shuffled);
});

it('moves the first choice to each position about equally often', () => {
  const positions = ids.map((id) => shuffleChoices(id, ['right', 'b', 'c']).indexOf('right'));
  for (const position of [0, 1, 2]) {
    const share = positions.filter((each) => each === position).length / ids.length;
    expect(share).toBeGreaterThan(0.25);
    expect(share).toBeLessThan(0.42);
  }
});
