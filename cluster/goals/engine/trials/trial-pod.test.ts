import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { GoalCluster } from '../goal-cluster.ts';
import { Village } from '../testing/village.ts';
import { tryNewPod, withTrialPod } from './trial-pod.ts';

const parts = await loadReferences();
const container = { name: 'trial', image: 'web:1' };
const spec = { containers: [container] };
let village: Village;
let cluster: GoalCluster;
beforeEach(async () => {
  village = new Village(parts);
  cluster = new GoalCluster('default', village);
  await village.pass(2);
});

it('leaves the Pod of another trial alone', async () => {
  await withTrialPod(cluster, spec, async ({ metadata }) => {
    await tryNewPod(cluster);
    expect((await cluster.list('pods')).map((pod) => pod.metadata.uid)).toEqual([metadata.uid]);
  });
  expect(await cluster.list('pods')).toEqual([]);
});

it('removes the Pod of a trial that was cut off, once its time is over', async () => {
  await new Promise((cutOff) => withTrialPod(cluster, spec, () => new Promise(() => cutOff(0))));
  await village.pass(95);
  await tryNewPod(cluster);
  expect(await cluster.list('pods')).toEqual([]);
});

it('says why no node takes the Pod', async () => {
  const containers = [{ ...container, resources: { requests: { memory: '64Gi' } } }];
  await expect(withTrialPod(cluster, { containers }, async () => {})).rejects.toThrow(
    /no node will run it: .*Insufficient memory/,
  );
  expect(await cluster.list('pods')).toEqual([]);
});

it('says on which node the Pod does not start', async () => {
  await cluster.interfere({ do: 'stop-component', component: 'node-2' });
  await expect(tryNewPod(cluster, 'node-2')).rejects.toThrow("didn't start on `node-2`");
});
