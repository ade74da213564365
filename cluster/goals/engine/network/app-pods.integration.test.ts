import type { Container } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { GoalCluster } from '../goal-cluster.ts';
import { GoalHarness } from '../testing/goal-harness.ts';
import { listAppPods, readEnvVar } from './app-pods.ts';

const parts = await loadReferences();

it.each<[string, Partial<Container>]>([
  [
    'env',
    { env: [{ name: 'OPEN', valueFrom: { configMapKeyRef: { name: 'hours', key: 'OPEN' } } }] },
  ],
  ['envFrom', { envFrom: [{ configMapRef: { name: 'hours' } }] }],
])('a ConfigMap change affects %s only in containers that start afterward', async (_, source) => {
  const harness = new GoalHarness(parts);
  const cluster = new GoalCluster('default', harness);
  const startPod = async (app: string) => {
    const containers = [{ name: 'web', image: 'web:1', ...source }];
    await cluster.create('pods', {
      metadata: { name: app, labels: { app } },
      spec: { containers },
    });
    await cluster.waitFor(async () => (await listAppPods(cluster, app)).length > 0);
    return (await listAppPods(cluster, app))[0]!;
  };
  await harness.advanceSeconds(2);
  await cluster.create('configmaps', { metadata: { name: 'hours' }, data: { OPEN: '11:00' } });
  const early = await startPod('early');
  await cluster.patch('configmaps', 'hours', { data: { OPEN: '10:00' } });
  const late = await startPod('late');
  expect(await readEnvVar(cluster, early, 'OPEN')).toBe('11:00');
  expect(await readEnvVar(cluster, late, 'OPEN')).toBe('10:00');
});
