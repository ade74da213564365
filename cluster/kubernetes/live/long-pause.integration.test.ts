import type { Node, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';

it('keeps nodes Ready and restarts no Pods after an hour paused at a breakpoint', async () => {
  const cluster = simulateCluster(await loadReferences(), FakeMachine);
  const labels = { app: 'web' };
  const spec = { containers: [{ name: 'web', image: 'web' }] };
  await cluster.request('POST', '/apis/apps/v1/namespaces/default/deployments', {
    metadata: { name: 'web' },
    spec: {
      replicas: 3,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec },
    },
  });
  await cluster.backend.advance(20);
  const getState = async () => {
    const pods: Pod[] = (await cluster.get('/api/v1/pods')).items;
    const nodes: Node[] = (await cluster.get('/api/v1/nodes')).items;
    return {
      pods: pods.map(({ metadata, status }) => [
        metadata?.uid,
        status?.phase,
        status?.containerStatuses?.map(({ restartCount }) => restartCount),
      ]),
      nodes: nodes.map(
        ({ status }) => status?.conditions?.find(({ type }) => type === 'Ready')?.status,
      ),
    };
  };
  const before = await getState();
  expect(before.pods).toHaveLength(3);
  expect(before.nodes).toEqual(['True', 'True']);
  cluster.backend.skipTime(3600);
  for (let second = 0; second < 90; second += 1) {
    await cluster.backend.advance(1);
    expect(await getState()).toEqual(before);
  }
});
