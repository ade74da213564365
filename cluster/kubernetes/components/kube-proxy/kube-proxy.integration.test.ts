import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import { KubeProxy } from './kube-proxy.ts';

it('ignores a Service that is labeled for another proxy', async () => {
  const parts = await loadReferences();
  const testCluster = new TestCluster(parts);
  const caches = testCluster.cluster.cachesOf('node-1');
  const proxy = new KubeProxy(parts['proxy/service-proxy'], 'node-1', caches);
  testCluster.deploy('web', 1);
  const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
  const { spec: created } = testCluster.you.create('services', { metadata: { name: 'web' }, spec });
  const isRedirected = () => {
    testCluster.advance(5);
    caches.poll('all');
    proxy.turn();
    const addresses = { source: '10.244.1.9', destination: created!.clusterIP! };
    const outcomes = proxy.connect({ ...addresses, protocol: 'tcp', port: 80 }, '192.168.0.1');
    return outcomes.some(({ destination }) => destination !== addresses.destination);
  };
  expect(isRedirected()).toBe(true);
  const labels = { 'service.kubernetes.io/service-proxy-name': 'other' };
  testCluster.you.patch('services', 'default', 'web', {
    type: 'merge',
    patch: { metadata: { labels } },
  });
  expect(isRedirected()).toBe(false);
});
