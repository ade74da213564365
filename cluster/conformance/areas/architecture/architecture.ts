import type { Node } from 'course/kit';
import { isReady } from '../../../diagnosis/objects.ts';
import type { ConformanceArea } from '../../conformance-check.ts';

/** Upstream: test/e2e/architecture/conformance.go. */
export const architecture: ConformanceArea = {
  name: 'sig-architecture',
  checks: [
    {
      name: 'Conformance Tests should have at least two untainted nodes',
      suspect: 'kubelet/node-registration-heartbeat',
      async run(cluster) {
        const hasTwoSchedulableNodes = async () =>
          (await cluster.list('nodes')).filter(isSchedulable).length >= 2;
        await cluster.eventually(hasTwoSchedulableNodes, true);
      },
    },
  ],
  leftOut: [],
};

/** Checks whether a node is ready, untainted and not cordoned. */
function isSchedulable(node: Node): boolean {
  return isReady(node) && !node.spec?.unschedulable && !node.spec?.taints?.length;
}
