import { expect, it } from 'vitest';
import { copyBack, seed, setSeed, takeSeedAsked } from './suite-tools.ts';

it('reports once that a test has read the seed', () => {
  setSeed(7);
  expect(takeSeedAsked()).toBe(false);
  expect(seed()).toBe(7);
  expect([takeSeedAsked(), takeSeedAsked()]).toEqual([true, false]);
});

it('copyBack returns the modified arguments without a sandbox, including functions', () => {
  const original = { list: [1] };
  const push = (into: { list: number[] }, next: () => number) => into.list.push(next());
  expect(copyBack(push, original, () => 2)).toMatchObject({
    value: 2,
    args: [{ list: [1, 2] }, {}],
  });
  expect(original).toEqual({ list: [1] });
});
