import { expect, it } from 'vitest';
import { checkDemands } from './demands.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { CannotTry } from './trials/cannot-try.ts';

const cluster = {} as GoalCluster;
const met = async () => undefined;

it('lists each demand, below the reason of the first that is open', async () => {
  const check = checkDemands({ a: met, b: async () => 'No b.', c: async () => 'No c.', d: met });
  expect(await check(cluster)).toBe('No b.\n✓ a\n○ b\n○ c\n✓ d');
  expect(await checkDemands({ a: met, d: met })(cluster)).toBeUndefined();
});

it('leaves a demand open that it cannot try, and says so', async () => {
  const check = checkDemands({ a: () => Promise.reject(new CannotTry('test it here.')), b: met });
  expect(await check(cluster)).toBe("The check can't test it here.\n○ a\n✓ b");
});
