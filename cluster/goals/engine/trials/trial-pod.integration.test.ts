import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { GoalCluster } from '../goal-cluster.ts';
import { GoalHarness } from '../testing/goal-harness.ts';
import { requirePodStarts, withTrialPod } from './trial-pod.ts';

const parts = await loadReferences();
const container = { name: 'trial', image: 'web:1' };
const spec = { containers: [container] };
let harness: GoalHarness;
let cluster: GoalCluster;
beforeEach(async () => {
  harness = new GoalHarness(parts);
  cluster = new GoalCluster('default', harness);
  await harness.advanceSeconds(2);
});

it("doesn't delete the Pod of a concurrent trial", async () => {
  await withTrialPod(cluster, spec, async ({ metadata }) => {
    await requirePodStarts(cluster);
    expect((await cluster.list('pods')).map((pod) => pod.metadata.uid)).toEqual([metadata.uid]);
  });
  expect(await cluster.list('pods')).toEqual([]);
});

it("deletes an interrupted trial's Pod once its deadline has passed", async () => {
  await new Promise((resolve) => withTrialPod(cluster, spec, () => new Promise(() => resolve(0))));
  await harness.advanceSeconds(95);
  await requirePodStarts(cluster);
  expect(await cluster.list('pods')).toEqual([]);
});

it('reports why the Pod is unschedulable', async () => {
  const containers = [{ ...container, resources: { requests: { memory: '64Gi' } } }];
  await expect(withTrialPod(cluster, { containers }, async () => {})).rejects.toThrow(
    /no node will run it: [^.]*Insufficient memory\.$/,
  );
  expect(await cluster.list('pods')).toEqual([]);
});

it('reports the node on which the Pod failed to start', async () => {
  await cluster.interfere({ do: 'stop-component', component: 'node-2' });
  await expect(requirePodStarts(cluster, 'node-2')).rejects.toThrow("didn't start on `node-2`");
});
