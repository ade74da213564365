import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import type { ClusterParts } from '../kubernetes/parts.ts';
import { loadReferences } from '../kubernetes/testing/references.ts';
import type { GoalRules } from './playing/goal.ts';
import type { GoalCluster } from './playing/goal-cluster.ts';
import { loadRules } from './playing/load-rules.ts';
import { readGoals } from './playing/read-goals.ts';
import { setUpGoal } from './playing/set-up-goal.ts';
import type { Play } from './playing/testing/play.ts';
import { Village } from './playing/testing/village.ts';

const root = join(import.meta.dirname, '..', '..');
const goals = readGoals(root);
const exercises = readCatalog(root).map(({ id }) => id);
let parts: ClusterParts;
beforeAll(async () => {
  parts = await loadReferences();
});

it('there are goals, and none has the place of another', () => {
  expect(goals.length).toBeGreaterThan(9);
  const orders = goals.map(({ order }) => order);
  expect(new Set(orders).size).toBe(orders.length);
});

describe.each(goals)('the goal $name', (goal) => {
  let village: Village;
  let cluster: GoalCluster;
  let rules: GoalRules;
  let plays: { readonly solution: Play; readonly nearMiss: Play };
  const isReached = async () => (await rules.check(cluster)) === undefined;

  beforeAll(async () => {
    rules = await loadRules(goal.name);
    plays = await import(`./${goal.name}/plays.ts`);
    village = new Village(parts);
  });

  it('has three hints, and names exercises that there are', () => {
    expect(goal.hints).toHaveLength(3);
    expect(exercises).toEqual(expect.arrayContaining([...goal.exercises]));
  });

  it('is not reached by waiting, nor by a near miss', async () => {
    cluster = await setUpGoal(goal, rules, village);
    expect(await rules.check(cluster)).toBeTypeOf('string');
    await village.pass(20);
    expect(await rules.check(cluster)).toBeTypeOf('string');
    await plays.nearMiss(cluster, village);
    await village.pass(20);
    expect(await rules.check(cluster)).toBeTypeOf('string');
  });

  it('begins anew when it is set up again, and is reached by its solution', async () => {
    village.meanwhile = async () => {};
    cluster = await setUpGoal(goal, rules, village);
    expect(await rules.check(cluster)).toBeTypeOf('string');
    await plays.solution(cluster, village);
    expect(await cluster.waitFor(isReached), await rules.check(cluster)).toBe(true);
  });
});
