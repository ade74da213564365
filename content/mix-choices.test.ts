import { expect, it } from 'vitest';
import { mixChoices } from './mix-choices.ts';

const ids = Array.from({ length: 300 }, (_, index) => `question-${index}`);

it('each choice of a question is there once, always in the same order', () => {
  const mixed = mixChoices('why-so', ['a', 'b', 'c', 'd']);
  expect([...mixed].sort()).toEqual(['a', 'b', 'c', 'd']);
  expect(mixChoices('why-so', ['a', 'b', 'c', 'd'])).toEqual(mixed);
});

it('what was written first stands in each place about equally often', () => {
  const places = ids.map((id) => mixChoices(id, ['right', 'b', 'c']).indexOf('right'));
  for (const place of [0, 1, 2]) {
    const share = places.filter((each) => each === place).length / ids.length;
    expect(share).toBeGreaterThan(0.25);
    expect(share).toBeLessThan(0.42);
  }
});
