import { verifyApiOperations } from '../../../api-operations.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, pause } from '../../../pods.ts';

const podFixed = { cpu: '10m', memory: '1Mi' };

/**
 * These checks don't depend on which handlers a node supports. Upstream:
 * test/e2e/common/node/runtimeclass.go.
 */
export const runtimeClassChecks: readonly ConformanceCheck[] = [
  {
    name: 'RuntimeClass should support RuntimeClasses API operations',
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('runtimeclasses'),
        build: () => ({ apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', handler: 'any' }),
      }),
  },
  {
    name: 'RuntimeClass should reject a Pod requesting a non-existent RuntimeClass',
    run: (cluster) => expectPodRejected(cluster),
  },
  {
    name: 'RuntimeClass should reject a Pod requesting a deleted RuntimeClass',
    async run(cluster) {
      await createRuntimeClass(cluster, {});
      await cluster.request('DELETE', cluster.url('runtimeclasses', cluster.namespace));
      await expectPodRejected(cluster);
    },
  },
  {
    name: 'RuntimeClass should schedule a Pod requesting a RuntimeClass without PodOverhead',
    run: (cluster) => expectOverhead(cluster, {}, undefined),
  },
  {
    name: 'RuntimeClass should schedule a Pod requesting a RuntimeClass and initialize its Overhead',
    run: (cluster) => expectOverhead(cluster, { overhead: { podFixed } }, podFixed),
  },
];

async function createRuntimeClass(cluster: ConformanceClient, fields: object): Promise<void> {
  const metadata = { name: cluster.namespace };
  await cluster.create('runtimeclasses', { metadata, handler: 'runc', ...fields });
}

function makePodWithRuntimeClass(cluster: ConformanceClient) {
  return makePod('classy', { image: pause }, { runtimeClassName: cluster.namespace });
}

async function expectPodRejected(cluster: ConformanceClient): Promise<void> {
  const response = await cluster.send('POST', cluster.url('pods'), {
    body: makePodWithRuntimeClass(cluster),
  });
  cluster.expect(response.status, 403);
}

async function expectOverhead(
  cluster: ConformanceClient,
  fields: object,
  overhead: object | undefined,
): Promise<void> {
  await createRuntimeClass(cluster, fields);
  await cluster.create('pods', makePodWithRuntimeClass(cluster));
  const url = cluster.url('pods', 'classy');
  await cluster.eventually(async () => (await cluster.get(url)).spec.nodeName !== undefined, true);
  cluster.expect((await cluster.get(url)).spec.overhead, overhead);
  await cluster.request('DELETE', cluster.url('runtimeclasses', cluster.namespace));
}
