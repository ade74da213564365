import type { Pod } from 'course/kit';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { isTerminatingOrGone, makePod, pause, startPod } from '../../../pods.ts';

const taint = {
  key: 'kubernetes.io/e2e-evict-taint-key',
  value: 'evictTaintVal',
  effect: 'NoExecute',
};

/** Upstream: test/e2e/node/taints.go. */
export const taintChecks: readonly ConformanceCheck[] = [
  {
    name: 'NoExecuteTaintManager Multiple Pods evicts pods with minTolerationSeconds',
    suspect: 'controllers/node-lifecycle',
    serial: true,
    async run(cluster) {
      const { spec } = await startPod(cluster, makeToleratingPod('short', 1));
      await startPod(cluster, makeToleratingPod('long', 4, spec!.nodeName));
      await withTaint(cluster, spec!.nodeName!, async () => {
        await cluster.eventually(() => isTerminatingOrGone(cluster, 'short'), true, 10);
        cluster.expect(await isTerminatingOrGone(cluster, 'long'), false);
        await cluster.eventually(() => isTerminatingOrGone(cluster, 'long'), true, 15);
      });
    },
  },
  {
    name: 'NoExecuteTaintManager Single Pod removing taint cancels eviction',
    suspect: 'controllers/node-lifecycle',
    serial: true,
    async run(cluster) {
      const { spec } = await startPod(cluster, makeToleratingPod('patient', 4));
      await withTaint(cluster, spec!.nodeName!, () =>
        cluster.consistently(() => isTerminatingOrGone(cluster, 'patient'), false, 1),
      );
      await cluster.consistently(() => isTerminatingOrGone(cluster, 'patient'), false, 5);
    },
  },
];

function makeToleratingPod(name: string, tolerationSeconds: number, nodeName?: string): Pod {
  const tolerations = [{ ...taint, tolerationSeconds }];
  return makePod(name, { image: pause }, { tolerations, ...(nodeName && { nodeName }) });
}

/** Taints a node for the duration of `action`. */
async function withTaint(
  cluster: ConformanceClient,
  node: string,
  action: () => Promise<void>,
): Promise<void> {
  const url = cluster.url('nodes', node);
  const { taints = [] } = (await cluster.get(url)).spec;
  await cluster.request('PATCH', url, { spec: { taints: [...taints, taint] } });
  try {
    await action();
  } finally {
    await cluster.request('PATCH', url, { spec: { taints } });
  }
}
