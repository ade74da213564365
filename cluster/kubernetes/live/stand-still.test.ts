import type { Node, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { PaperCluster } from '../testing/paper-cluster.ts';
import { loadReferences } from '../testing/references.ts';

it('after an hour at a breakpoint no node is lost, and no Pod starts anew', async () => {
  const cluster = new PaperCluster(await loadReferences(), 500);
  const labels = { app: 'web' };
  const spec = { containers: [{ name: 'web', image: 'web' }] };
  cluster.ask('POST', '/apis/apps/v1/namespaces/default/deployments', {
    metadata: { name: 'web' },
    spec: {
      replicas: 3,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec },
    },
  });
  cluster.pass(20);
  const look = () => {
    const pods: Pod[] = cluster.ask('GET', '/api/v1/pods').items;
    const nodes: Node[] = cluster.ask('GET', '/api/v1/nodes').items;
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
  const before = look();
  expect(before.pods).toHaveLength(3);
  expect(before.nodes).toEqual(['True', 'True']);
  cluster.standStill(3600);
  for (let second = 0; second < 90; second += 1) {
    cluster.pass(1);
    expect(look()).toEqual(before);
  }
});
