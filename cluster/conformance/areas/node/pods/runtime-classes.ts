import type { CheckedCluster } from '../../../checked-cluster.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import { tryOperations } from '../../../operations.ts';
import { makePod, pause } from '../../../pods.ts';

const classes = '/apis/node.k8s.io/v1/runtimeclasses';
const podFixed = { cpu: '10m', memory: '1Mi' };

/** Upstream: test/e2e/common/node/runtimeclass.go. Which handlers a node has is its own matter. */
export const runtimeClassChecks: readonly ConformanceCheck[] = [
  {
    name: 'RuntimeClass should support RuntimeClasses API operations',
    look: (cluster) =>
      tryOperations(cluster, { url: classes, make: () => ({ ...runtimeClass, handler: 'any' }) }),
  },
  {
    name: 'RuntimeClass should reject a Pod requesting a non-existent RuntimeClass',
    look: (cluster) => expectRefusal(cluster),
  },
  {
    name: 'RuntimeClass should reject a Pod requesting a deleted RuntimeClass',
    async look(cluster) {
      await makeClass(cluster, {});
      await cluster.do('DELETE', `${classes}/${cluster.namespace}`);
      await expectRefusal(cluster);
    },
  },
  {
    name: 'RuntimeClass should schedule a Pod requesting a RuntimeClass without PodOverhead',
    look: (cluster) => expectOverhead(cluster, {}, undefined),
  },
  {
    name: 'RuntimeClass should schedule a Pod requesting a RuntimeClass and initialize its Overhead',
    look: (cluster) => expectOverhead(cluster, { overhead: { podFixed } }, podFixed),
  },
];

const runtimeClass = { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass' };

async function makeClass(cluster: CheckedCluster, more: object): Promise<void> {
  const metadata = { name: cluster.namespace };
  await cluster.do('POST', classes, { ...runtimeClass, metadata, handler: 'runc', ...more });
}

function podOfClass(cluster: CheckedCluster) {
  return makePod('classy', { image: pause }, { runtimeClassName: cluster.namespace });
}

async function expectRefusal(cluster: CheckedCluster): Promise<void> {
  const answer = await cluster.ask('POST', cluster.url('pods'), { body: podOfClass(cluster) });
  cluster.expect(answer.status, 403);
}

async function expectOverhead(
  cluster: CheckedCluster,
  more: object,
  overhead: object | undefined,
): Promise<void> {
  await makeClass(cluster, more);
  await cluster.create('pods', podOfClass(cluster));
  const url = cluster.url('pods', 'classy');
  await cluster.await(async () => (await cluster.get(url)).spec.nodeName !== undefined, true);
  cluster.expect((await cluster.get(url)).spec.overhead, overhead);
  await cluster.do('DELETE', `${classes}/${cluster.namespace}`);
}
