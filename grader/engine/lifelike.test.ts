import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { namesLike, oneOf, withGaps } from './lifelike.ts';

it('namesLike returns names that are easily confused by prefix, suffix or order', () => {
  expect(namesLike('dev')).toEqual(['dev', 'dev2', 'de', 'my-dev', 'dev-0', 'dev-10']);
});

it('withGaps sometimes omits a field, but never sets it to undefined', async () => {
  const samples = await fc.sample(withGaps({ name: oneOf(['a', 'b']) }), { numRuns: 50, seed: 1 });
  expect(samples).toContainEqual({});
  expect(samples.filter((each) => 'name' in each && each.name === undefined)).toEqual([]);
});
