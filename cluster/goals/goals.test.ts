import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { loadReferences } from '../client/load-references.ts';
import type { ClusterParts } from '../kubernetes/parts.ts';
import { clearGoals } from './engine/clear-goals.ts';
import type { GoalRules } from './engine/goal.ts';
import type { GoalCluster } from './engine/goal-cluster.ts';
import { loadRules } from './engine/load-rules.ts';
import { readGoals } from './engine/read-goals.ts';
import { setUpGoal } from './engine/set-up-goal.ts';
import { listAll } from './engine/testing/list-all.ts';
import type { Play } from './engine/testing/play.ts';
import { deleteWorkloads, scaleToZero } from './engine/testing/take-workloads.ts';
import { Village } from './engine/testing/village.ts';

const root = join(import.meta.dirname, '..', '..');
const goals = readGoals(root);
const exercises = readCatalog(root).map(({ id }) => id);
let parts: ClusterParts;
beforeAll(async () => {
  parts = await loadReferences();
});

it.each(goals)('$name has three hints, and names exercises that there are', (goal) => {
  expect(goal.hints).toHaveLength(3);
  expect(exercises).toEqual(expect.arrayContaining([...goal.exercises]));
});

// What a task builds must really run, so only test/e2e/cluster/goal-plays.test.ts plays those.
describe.each(goals.filter(({ kind }) => kind === 'repair'))('the goal $name', (goal) => {
  let village: Village;
  let cluster: GoalCluster;
  let rules: GoalRules;
  let plays: { readonly solution: Play; readonly nearMiss: Play };
  let before: string[];
  const isReached = async () => (await rules.check(cluster)) === undefined;

  beforeAll(async () => {
    rules = await loadRules(goal.name);
    plays = await import(`./${goal.name}/plays.ts`);
    village = new Village(parts);
    await village.pass(2);
    before = await listAll(village);
  });

  async function expectWorkloadsNeeded(): Promise<void> {
    for (const takeAway of [scaleToZero, deleteWorkloads]) {
      if (!(await takeAway(village))) continue;
      await village.pass(2);
      expect(await rules.check(cluster), takeAway.name).toBeTypeOf('string');
    }
  }

  it('is not reached by waiting, nor by a near miss', async () => {
    cluster = await setUpGoal(goal, rules, village);
    expect(await rules.check(cluster)).toBeTypeOf('string');
    await village.pass(20);
    expect(await rules.check(cluster)).toBeTypeOf('string');
    await plays.nearMiss(cluster, village);
    await village.pass(20);
    expect(await rules.check(cluster)).toBeTypeOf('string');
  });

  it.skipIf(goal.throwaway)(
    'is not reached by scaling or deleting its workloads',
    expectWorkloadsNeeded,
  );

  it('begins anew when it is set up again, and is reached by its solution', async () => {
    village.meanwhile = async () => {};
    cluster = await setUpGoal(goal, rules, village);
    expect(await rules.check(cluster)).toBeTypeOf('string');
    await plays.solution(cluster, village);
    expect(await cluster.waitFor(isReached), await rules.check(cluster)).toBe(true);
  });

  it.skipIf(goal.throwaway)('needs its workloads also after the repair', expectWorkloadsNeeded);

  it.skipIf(goal.throwaway)('leaves the cluster as it was before', async () => {
    village.meanwhile = async () => {};
    await clearGoals(village);
    await village.pass(1);
    expect(await listAll(village)).toEqual(before);
  });
});
