import type { Node } from 'course/kit';
import type { ConformanceArea } from '../../conformance-check.ts';

/** Upstream: test/e2e/architecture/conformance.go. */
export const architecture: ConformanceArea = {
  name: 'sig-architecture',
  checks: [
    {
      name: 'Conformance Tests should have at least two untainted nodes',
      suspect: 'kubelet/node-registration-heartbeat',
      async run(cluster) {
        const hasTwoSchedulableNodes = async () => {
          const { items } = await cluster.get(cluster.url('nodes'));
          return items.filter(isSchedulable).length >= 2;
        };
        await cluster.eventually(hasTwoSchedulableNodes, true);
      },
    },
  ],
  leftOut: [],
};

/** Checks whether a node is ready, untainted and not cordoned. */
function isSchedulable({ spec, status }: Node): boolean {
  const isReady = status?.conditions?.some(
    ({ type, status: conditionStatus }) => type === 'Ready' && conditionStatus === 'True',
  );
  return Boolean(isReady) && !spec?.unschedulable && !spec?.taints?.length;
}
