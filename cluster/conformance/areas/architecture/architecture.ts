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
        const hasTwo = async () => {
          const { items } = await cluster.get(cluster.url('nodes'));
          return items.filter(isOpen).length >= 2;
        };
        await cluster.eventually(hasTwo, true);
      },
    },
  ],
  leftOut: [],
};

/** Whether Pods can come. */
function isOpen({ spec, status }: Node): boolean {
  const isReady = status?.conditions?.some(
    ({ type, status: is }) => type === 'Ready' && is === 'True',
  );
  return Boolean(isReady) && !spec?.unschedulable && !spec?.taints?.length;
}
