import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import { KubeProxy } from './kube-proxy.ts';

it('leaves a Service alone that names another proxy', async () => {
  const parts = await loadReferences();
  const test = new TestCluster(parts);
  const caches = test.cluster.cachesOf('node-1');
  const proxy = new KubeProxy(parts['proxy/service-proxy'], 'node-1', caches);
  test.deploy('web', 1);
  const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
  const { spec: made } = test.you.create('services', { metadata: { name: 'web' }, spec });
  const isRedirected = () => {
    test.pass(5);
    caches.poll('all');
    proxy.turn();
    const place = { source: '10.244.1.9', destination: made!.clusterIP! };
    const ends = proxy.connect({ ...place, protocol: 'tcp', port: 80 }, '192.168.0.1');
    return ends.some(({ destination }) => destination !== place.destination);
  };
  expect(isRedirected()).toBe(true);
  const labels = { 'service.kubernetes.io/service-proxy-name': 'other' };
  test.you.patch('services', 'default', 'web', { type: 'merge', patch: { metadata: { labels } } });
  expect(isRedirected()).toBe(false);
});
