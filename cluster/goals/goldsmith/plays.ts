import { editContainer } from '../engine/testing/edit-pods.ts';
import type { Play } from '../engine/testing/play.ts';

export const solution: Play = editContainer({
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  },
});

/** The rule is away only until the Pods are in. */
export const nearMiss: Play = async (cluster, village) => {
  const enforce = (level: string) =>
    cluster.patch('namespaces', 'goldsmith', {
      metadata: { labels: { 'pod-security.kubernetes.io/enforce': level } },
    });
  await enforce('privileged');
  await editContainer({ image: 'web:2' })(cluster, village);
  await village.pass(10);
  await enforce('restricted');
};
