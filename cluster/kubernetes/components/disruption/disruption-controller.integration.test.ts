import { formatTime } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it('reports how many disruptions a budget allows', () => {
  const cluster = new TestCluster(parts);
  const selector = { matchLabels: { app: 'web' } };
  const budget = { metadata: { name: 'web' }, spec: { minAvailable: '50%', selector } };
  cluster.you.create('poddisruptionbudgets', budget);
  const status = () => cluster.you.get('poddisruptionbudgets', 'default', 'web').status;
  cluster.advance(3);
  expect(status()).toMatchObject({ expectedPods: 0, disruptionsAllowed: 0 });
  cluster.deploy('web', 3);
  cluster.advance(10);
  expect(status()).toMatchObject({
    expectedPods: 3,
    currentHealthy: 3,
    desiredHealthy: 2,
    disruptionsAllowed: 1,
    conditions: [{ type: 'DisruptionAllowed', status: 'True' }],
  });
});

it.each([
  [{ maxUnavailable: 0 }, 0],
  [{ minAvailable: 0 }, 3],
])('with %j, allows %i disruptions of three Pods', (limit, disruptionsAllowed) => {
  const cluster = new TestCluster(parts);
  const spec = { ...limit, selector: { matchLabels: { app: 'web' } } };
  cluster.you.create('poddisruptionbudgets', { metadata: { name: 'web' }, spec });
  cluster.deploy('web', 3);
  cluster.advance(10);
  const { status } = cluster.you.get('poddisruptionbudgets', 'default', 'web');
  expect(status).toMatchObject({ currentHealthy: 3, disruptionsAllowed });
});

it("keeps an evicted Pod in disruptedPods until it's gone or two minutes have passed", () => {
  const cluster = new TestCluster(parts);
  const selector = { matchLabels: { app: 'web' } };
  const budget = { metadata: { name: 'web' }, spec: { minAvailable: 1, selector } };
  cluster.you.create('poddisruptionbudgets', budget);
  cluster.deploy('web', 1);
  cluster.advance(10);
  const getBudget = () => cluster.you.get('poddisruptionbudgets', 'default', 'web');
  const time = formatTime(cluster.clock.now());
  const { name } = cluster.pods[0]!.metadata;
  const disruptedPods = { [name]: time, gone: time };
  cluster.you.updateStatus('poddisruptionbudgets', {
    ...getBudget(),
    status: { ...getBudget().status!, disruptedPods },
  });
  cluster.advance(5);
  expect(getBudget().status?.disruptedPods).toEqual({ [name]: time });
  cluster.advance(130);
  expect(getBudget().status?.disruptedPods).toBeUndefined();
});
