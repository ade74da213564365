import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from './random-cases.ts';

/** Returns fast-check's counterexample for a property of 50 cases. */
async function findCounterexample(holds: (cases: number[]) => boolean): Promise<unknown> {
  let counterexample: unknown;
  const record: fc.Plugin<[number[]]> = () => ({
    onAllRunsComplete: (run) => {
      counterexample = run.counterexample?.[0];
    },
  });
  const property = fc.property(casesOf(fc.nat(1000), 50), holds);
  await fc.assert(property, { seed: 1, plugins: [record], noDefaultPlugins: true });
  return counterexample;
}

it('generates the requested number of cases', async () => {
  const batches = await fc.sample(casesOf(fc.nat(), 50), { numRuns: 20, seed: 1 });
  expect(new Set(batches.map(({ length }) => length))).toEqual(new Set([50]));
});

it('shrinks a failure to the single smallest case', async () => {
  expect(await findCounterexample((cases) => cases.every((n) => n < 7))).toEqual([7]);
});

it('keeps the whole batch if the property only fails for all cases together', async () => {
  expect(await findCounterexample((cases) => cases.length < 50)).toHaveLength(50);
});
