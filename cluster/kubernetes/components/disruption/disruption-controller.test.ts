import { formatTime } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

it('a budget says how many of its Pods can go', () => {
  const test = new TestCluster(parts);
  const selector = { matchLabels: { app: 'web' } };
  const budget = { metadata: { name: 'web' }, spec: { minAvailable: '50%', selector } };
  test.you.create('poddisruptionbudgets', budget);
  const status = () => test.you.get('poddisruptionbudgets', 'default', 'web').status;
  test.pass(3);
  expect(status()).toMatchObject({ expectedPods: 0, disruptionsAllowed: 0 });
  test.deploy('web', 3);
  test.pass(10);
  expect(status()).toMatchObject({
    expectedPods: 3,
    currentHealthy: 3,
    desiredHealthy: 2,
    disruptionsAllowed: 1,
    conditions: [{ type: 'DisruptionAllowed', status: 'True' }],
  });
});

it('a budget remembers who was let go, until the Pod is gone or has stayed for two minutes', () => {
  const test = new TestCluster(parts);
  const selector = { matchLabels: { app: 'web' } };
  const budget = { metadata: { name: 'web' }, spec: { minAvailable: 1, selector } };
  test.you.create('poddisruptionbudgets', budget);
  test.deploy('web', 1);
  test.pass(10);
  const read = () => test.you.get('poddisruptionbudgets', 'default', 'web');
  const time = formatTime(test.clock.now());
  const { name } = test.pods[0]!.metadata;
  const disruptedPods = { [name]: time, gone: time };
  test.you.updateStatus('poddisruptionbudgets', {
    ...read(),
    status: { ...read().status!, disruptedPods },
  });
  test.pass(5);
  expect(read().status?.disruptedPods).toEqual({ [name]: time });
  test.pass(130);
  expect(read().status?.disruptedPods).toBeUndefined();
});
