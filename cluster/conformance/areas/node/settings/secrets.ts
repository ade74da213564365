import { nameOf } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, runPod } from '../../../pods.ts';
import { verifyPrefixes } from './prefixes.ts';

const data = { 'data-1': btoa('value-1\n'), 'data-2': btoa('value-2\n') };

/** Upstream: test/e2e/common/node/secrets.go. */
export const secretChecks: readonly ConformanceCheck[] = [
  {
    name: 'Secrets should be consumable from pods in env vars',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create('secrets', { metadata: { name: 'words' }, data });
      const valueFrom = { secretKeyRef: { name: 'words', key: 'data-1' } };
      const env = [{ name: 'SECRET_DATA', valueFrom }];
      const log = await runPod(cluster, makePod('reader', { command: ['env'], env }));
      cluster.expect(log.includes('SECRET_DATA=value-1\n'), true);
    },
  },
  {
    name: 'Secrets should be consumable via the environment',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create('secrets', { metadata: { name: 'words' }, data });
      const secretRef = { name: 'words' };
      const envFrom = [{ secretRef }, { prefix: 'p-', secretRef }];
      const log = await runPod(cluster, makePod('reader', { command: ['env'], envFrom }));
      const lines = log.split('\n');
      for (const name of ['data-1', 'p-data-1'])
        cluster.expect(lines.includes(`${name}=value-1`), true);
      for (const name of ['data-2', 'p-data-2'])
        cluster.expect(lines.includes(`${name}=value-2`), true);
    },
  },
  {
    name: 'Secrets should be consumable as environment variable names variable names with various prefixes',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create('secrets', { metadata: { name: 'words' }, data });
      await verifyPrefixes(cluster, { secretRef: { name: 'words' } }, 'data-1=value-1');
    },
  },
  {
    name: 'Secrets should fail to create secret due to empty secret key',
    async run(cluster) {
      const options = { body: { metadata: { name: 'empty' }, data: { '': data['data-1'] } } };
      const { status } = await cluster.send('POST', cluster.url('secrets'), options);
      cluster.expect(status, 422);
    },
  },
  {
    name: 'Secrets should patch a secret',
    suspect: 'apiserver/patch',
    async run(cluster) {
      const labels = { constant: cluster.namespace };
      await cluster.create('secrets', { metadata: { name: 'words', labels }, data });
      const allNamespacesUrl = `/api/v1/secrets?labelSelector=constant%3D${cluster.namespace}`;
      const listNames = async () => (await cluster.get(allNamespacesUrl)).items.map(nameOf);
      cluster.expect(await listNames(), ['words']);
      const url = cluster.url('secrets', 'words');
      const patch = { metadata: { labels: { patched: 'true' } }, data: { 'data-1': btoa('new') } };
      await cluster.strategicPatch(url, patch);
      const patched = await cluster.get(url);
      cluster.expect(patched.data, { ...data, 'data-1': btoa('new') });
      cluster.expect(patched.metadata.labels, { ...labels, patched: 'true' });
      await cluster.request('DELETE', `${cluster.url('secrets')}?labelSelector=patched%3Dtrue`);
      cluster.expect(await listNames(), []);
    },
  },
];
