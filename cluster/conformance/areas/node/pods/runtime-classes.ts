import { verifyApiOperations } from '../../../api-operations.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { makePod, pause } from '../../../pods.ts';

const classes = '/apis/node.k8s.io/v1/runtimeclasses';
const podFixed = { cpu: '10m', memory: '1Mi' };

/** Upstream: test/e2e/common/node/runtimeclass.go. Which handlers a node has is its own matter. */
export const runtimeClassChecks: readonly ConformanceCheck[] = [
  {
    name: 'RuntimeClass should support RuntimeClasses API operations',
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: classes,
        build: () => ({ ...runtimeClass, handler: 'any' }),
      }),
  },
  {
    name: 'RuntimeClass should reject a Pod requesting a non-existent RuntimeClass',
    run: (cluster) => expectRefusal(cluster),
  },
  {
    name: 'RuntimeClass should reject a Pod requesting a deleted RuntimeClass',
    async run(cluster) {
      await makeClass(cluster, {});
      await cluster.request('DELETE', `${classes}/${cluster.namespace}`);
      await expectRefusal(cluster);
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

const runtimeClass = { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass' };

async function makeClass(cluster: ConformanceClient, more: object): Promise<void> {
  const metadata = { name: cluster.namespace };
  await cluster.request('POST', classes, { ...runtimeClass, metadata, handler: 'runc', ...more });
}

function podOfClass(cluster: ConformanceClient) {
  return makePod('classy', { image: pause }, { runtimeClassName: cluster.namespace });
}

async function expectRefusal(cluster: ConformanceClient): Promise<void> {
  const answer = await cluster.send('POST', cluster.url('pods'), { body: podOfClass(cluster) });
  cluster.expect(answer.status, 403);
}

async function expectOverhead(
  cluster: ConformanceClient,
  more: object,
  overhead: object | undefined,
): Promise<void> {
  await makeClass(cluster, more);
  await cluster.create('pods', podOfClass(cluster));
  const url = cluster.url('pods', 'classy');
  await cluster.eventually(async () => (await cluster.get(url)).spec.nodeName !== undefined, true);
  cluster.expect((await cluster.get(url)).spec.overhead, overhead);
  await cluster.request('DELETE', `${classes}/${cluster.namespace}`);
}
