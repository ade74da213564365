import { expect, it } from 'vitest';
import type { GoalCluster } from './goal-cluster.ts';
import { checkRequirements } from './requirements.ts';
import { CannotTestError } from './trials/cannot-test.ts';

const cluster = {} as GoalCluster;
const met = async () => undefined;

it('returns the first problem followed by a checklist of all requirements', async () => {
  const check = checkRequirements({
    a: met,
    b: async () => 'No b.',
    c: async () => 'No c.',
    d: met,
  });
  expect(await check(cluster)).toBe('No b.\n✓ a\n○ b\n○ c\n✓ d');
  expect(await checkRequirements({ a: met, d: met })(cluster)).toBeUndefined();
});

it("marks a requirement that can't be tested as unmet, and explains why", async () => {
  const check = checkRequirements({
    a: () => Promise.reject(new CannotTestError("The check can't test it here.")),
    b: met,
  });
  expect(await check(cluster)).toBe("The check can't test it here.\n○ a\n✓ b");
});
