import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { readCompleteChinese } from '../../content/testing/complete-chinese.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { defineSample } from '../../test/support/nightly.ts';
import { setMessages } from '../../text/messages.ts';
import { loadReferences } from '../client/load-references.ts';
import type { ClusterParts } from '../kubernetes/parts.ts';
import { clearGoals } from './engine/clear-goals.ts';
import type { GoalRules } from './engine/goal.ts';
import type { GoalCluster } from './engine/goal-cluster.ts';
import { loadRules } from './engine/load-rules.ts';
import { readGoals } from './engine/read-goals.ts';
import type { GoalAttempt } from './engine/testing/goal-attempt.ts';
import { GoalHarness } from './engine/testing/goal-harness.ts';
import { deleteWorkloads, scaleToZero } from './engine/testing/remove-workloads.ts';
import { setUpGoal } from './engine/testing/set-up-goal.ts';
import { summarizeCluster } from './engine/testing/summarize-cluster.ts';

const root = join(import.meta.dirname, '..', '..');
const goals = readGoals(root);
const exercises = readCatalog(root).map(({ id }) => id);
const chinese = readCompleteChinese();
/**
 * Every goal is solved in every run, but only these are also tested with shortcuts and cleared. They
 * cover volumes, custom resources, webhooks, cleanup hooks and throwaway clusters.
 */
const tierOf = defineSample(
  goals.map(({ name }) => name),
  ['bakery', 'castle', 'cellar', 'library', 'orchard', 'post-office', 'warehouse'],
);
let parts: ClusterParts;
beforeAll(async () => {
  parts = await loadReferences();
});

it.each(goals)(
  '$name has three hints and a topic, and refers only to existing exercises',
  (goal) => {
    for (const { hints } of [goal, ...(goal.laterStages ?? [])]) expect(hints).toHaveLength(3);
    expect(goal.topics?.length).toBeGreaterThan(0);
    expect(exercises).toEqual(expect.arrayContaining([...goal.exercises]));
  },
);

it.each(goals)('$name has rules for each of its stages', async ({ name, laterStages }) => {
  expect((await loadRules(name)).laterStages?.length).toBe(laterStages?.length);
});

// The other goals need real containers, so they're tested in test/e2e/cluster/goal-plays/ instead.
const repairs = goals.filter(({ kind, laterStages }) => kind === 'repair' && !laterStages);
describe.each(repairs)('goal $name', (goal) => {
  const tier = tierOf(goal.name);
  let harness: GoalHarness;
  let cluster: GoalCluster;
  let rules: GoalRules;
  let plays: { readonly solution: GoalAttempt; readonly nearMiss: GoalAttempt };
  let initialObjects: string[];
  const isReached = async () => (await rules.check(cluster)) === undefined;

  beforeAll(async () => {
    rules = await loadRules(goal.name);
    plays = await import(`./${goal.name}/plays.ts`);
    harness = new GoalHarness(parts);
    await harness.advanceSeconds(2);
    initialObjects = await summarizeCluster(harness);
  });

  /** Expects the check to say what's missing, in the learner's language. */
  async function expectTranslatedProblem(): Promise<void> {
    expect(await rules.check(cluster)).toBeTypeOf('string');
    setMessages(chinese);
    const problem = await rules.check(cluster).finally(() => setMessages(undefined));
    expect(problem).toMatch(/\p{Script=Han}/u);
  }

  async function expectWorkloadsNeeded(): Promise<void> {
    for (const removeWorkloads of [scaleToZero, deleteWorkloads]) {
      if (!(await removeWorkloads(harness))) continue;
      await harness.advanceSeconds(2);
      expect(await rules.check(cluster), removeWorkloads.name).toBeTypeOf('string');
    }
  }

  it("isn't reached by waiting or by the near miss", tier, async () => {
    cluster = await setUpGoal(goal, rules, harness);
    expect(await rules.check(cluster)).toBeTypeOf('string');
    await harness.advanceSeconds(20);
    expect(await rules.check(cluster)).toBeTypeOf('string');
    await plays.nearMiss(cluster, harness);
    await harness.advanceSeconds(20);
    await expectTranslatedProblem();
  });

  if (!goal.throwaway)
    it("isn't reached by scaling down or deleting its workloads", tier, expectWorkloadsNeeded);

  it('is reached by its solution after a new setup, which discards any earlier attempt', async () => {
    harness.backgroundTask = async () => {};
    cluster = await setUpGoal(goal, rules, harness);
    await expectTranslatedProblem();
    await plays.solution(cluster, harness);
    expect(await cluster.waitFor(isReached), await rules.check(cluster)).toBe(true);
    const workloads = (['deployments', 'statefulsets', 'daemonsets'] as const).map((each) =>
      cluster.list(each),
    );
    expect(goal.hasWorkloads).toBe((await Promise.all(workloads)).flat().length > 0);
  });

  if (goal.throwaway) return;

  it('still requires its workloads after the repair', tier, expectWorkloadsNeeded);

  it('leaves nothing behind when it is cleared', tier, async () => {
    harness.backgroundTask = async () => {};
    await clearGoals(harness);
    await harness.advanceSeconds(1);
    expect(await summarizeCluster(harness)).toEqual(initialObjects);
  });
});
