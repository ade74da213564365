import { join } from 'node:path';
import { expect, it } from 'vitest';
import { domains, isInDomain } from './engine/domains.ts';
import { readGoals } from './engine/read-goals.ts';

const goals = readGoals(join(import.meta.dirname, '..', '..'));
const fewestGoals = 69;
/** By so many goals a domain can differ from its share. */
const slack = 3;

it(`there are ${fewestGoals} goals or more, each with a place of its own within its level`, () => {
  expect(goals.length).toBeGreaterThanOrEqual(fewestGoals);
  expect(new Set(goals.map(({ order }) => order)).size).toBe(goals.length);
  const hundreds = { easy: 1, medium: 2, hard: 3 };
  const misplaced = goals.filter(({ order, level }) => Math.floor(order / 100) !== hundreds[level]);
  expect(misplaced.map(({ name }) => name)).toEqual([]);
});

it.each(domains)('$exam $name has about its share of the goals', (domain) => {
  const share = (goals.filter((goal) => goal[domain.exam]).length * domain.weight) / 100;
  const count = goals.filter((goal) => isInDomain(goal, domain)).length;
  expect(Math.abs(count - share), `${count} goals for a share of ${share}`).toBeLessThanOrEqual(
    slack,
  );
});
