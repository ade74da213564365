import type { Container } from 'course/kit';
import { verifyApiOperations } from '../../../api-operations.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { makePod, runPod } from '../../../pods.ts';
import { verifyPrefixes } from './prefixes.ts';

const printEnv: Partial<Container> = { command: ['env'] };

/** Upstream: test/e2e/common/node/configmap.go. */
export const configMapChecks: readonly ConformanceCheck[] = [
  {
    name: 'ConfigMap should be consumable via environment variable',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create('configmaps', {
        metadata: { name: 'words' },
        data: { 'data-1': 'one' },
      });
      const valueFrom = { configMapKeyRef: { name: 'words', key: 'data-1' } };
      const env = [{ name: 'CONFIG_DATA_1', valueFrom }];
      const log = await runPod(cluster, makePod('reader', { ...printEnv, env }));
      cluster.expect(log.includes('CONFIG_DATA_1=one\n'), true);
    },
  },
  {
    name: 'ConfigMap should be consumable via the environment',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const data = { data_1: 'one', data_2: 'two' };
      await cluster.create('configmaps', { metadata: { name: 'words' }, data });
      const configMapRef = { name: 'words' };
      const envFrom = [{ configMapRef }, { prefix: 'p-', configMapRef }];
      const log = await runPod(cluster, makePod('reader', { ...printEnv, envFrom }));
      for (const line of ['data_1=one', 'data_2=two', 'p-data_1=one', 'p-data_2=two'])
        cluster.expect(log.split('\n').includes(line), true);
    },
  },
  {
    name: 'ConfigMap should be consumable as environment variable names with various prefixes',
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      await cluster.create('configmaps', { metadata: { name: 'words' }, data: { data: 'one' } });
      await verifyPrefixes(cluster, { configMapRef: { name: 'words' } }, 'data=one');
    },
  },
  {
    name: 'ConfigMap should fail to create ConfigMap with empty key',
    async run(cluster) {
      const options = { body: { metadata: { name: 'empty' }, data: { '': 'one' } } };
      const { status } = await cluster.send('POST', cluster.url('configmaps'), options);
      cluster.expect(status, 422);
    },
  },
  {
    name: 'ConfigMap should run through a ConfigMap lifecycle',
    suspect: 'apiserver/registry',
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('configmaps'),
        build: () => ({ data: { words: 'some' } }),
      }),
  },
  {
    name: 'ConfigMap should update ConfigMap successfully',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const created = await cluster.create('configmaps', { metadata: { name: 'words' } });
      const url = cluster.url('configmaps', 'words');
      await cluster.request('PUT', url, { ...created, data: { one: '1' } });
      cluster.expect((await cluster.get(url)).data, { one: '1' });
    },
  },
];
