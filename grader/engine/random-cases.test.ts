import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from './random-cases.ts';

/**
 * Returns fast-check's counterexample for a property that requires every case to satisfy `isGood`.
 */
function findCounterexample(isGood: (n: number) => boolean): unknown {
  const property = fc.property(casesOf(fc.nat(1000), 50), (cases) => cases.every(isGood));
  return fc.check(property, { seed: 1 }).counterexample?.[0];
}

it('generates the requested number of cases', () => {
  const sizes = fc
    .sample(casesOf(fc.nat(), 50), { numRuns: 20, seed: 1 })
    .map(({ length }) => length);
  expect(new Set(sizes)).toEqual(new Set([50]));
});

it('shrinks a failure to the single smallest case', () => {
  expect(findCounterexample((n) => n < 7)).toEqual([7]);
});

it('keeps the whole batch if the property only fails for all cases together', () => {
  const property = fc.property(casesOf(fc.nat(1000), 50), (cases) => cases.length < 50);
  expect(fc.check(property, { seed: 1 }).counterexample?.[0]).toHaveLength(50);
});
