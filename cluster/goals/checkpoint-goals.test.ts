import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { loadReferences } from '../client/load-references.ts';
import { loadRules } from './engine/load-rules.ts';
import { readGoals } from './engine/read-goals.ts';
import { setUpGoal } from './engine/set-up-goal.ts';
import { GoalHarness } from './engine/testing/goal-harness.ts';

const root = join(import.meta.dirname, '..', '..');
const goals = readGoals(root);
const milestones = readCatalog(root).flatMap(({ id, milestone }) =>
  milestone ? [{ id, ...milestone }] : [],
);

it('gives each checkpoint its own goal, which needs only kubectl and the own cluster', () => {
  const offered = goals.filter(({ name }) => milestones.some(({ goal }) => goal === name));
  expect(offered).toHaveLength(milestones.length);
  expect(offered.filter(({ throwaway, needs }) => throwaway || needs)).toEqual([]);
  for (const { goal, command } of milestones) expect(command).toContain(`kubectl -n ${goal} `);
});

it.each(milestones)('the cluster calls $function while $goal is fixed', async (milestone) => {
  const references = await loadReferences();
  // biome-ignore lint/suspicious/noExplicitAny: the function is looked up by name
  const part: Record<string, any> = { ...references[milestone.id as keyof typeof references] };
  const [name, method] = milestone.function.split('.') as [string, string?];
  const spy = method ? vi.spyOn(part[name].prototype, method) : vi.spyOn(part, name);
  onTestFinished(() => spy.mockRestore());
  const harness = new GoalHarness({ ...references, [milestone.id]: part });
  const goal = goals.find((each) => each.name === milestone.goal)!;
  const rules = await loadRules(goal.name);
  const cluster = await setUpGoal(goal, rules, harness);
  await harness.advanceSeconds(1);
  spy.mockClear();
  await (await import(`./${goal.name}/plays.ts`)).solution(cluster, harness);
  await cluster.waitFor(async () => (await rules.check(cluster)) === undefined);
  await harness.advanceSeconds(1);
  // The cluster has other work too, so look for the goal's namespace in the calls.
  expect(JSON.stringify([spy.mock.calls, spy.mock.results])).toContain(goal.name);
});
