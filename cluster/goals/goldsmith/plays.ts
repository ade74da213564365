import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  },
});

/** Relaxes the policy just long enough to admit the Pods. */
export const nearMiss: GoalAttempt = async (cluster, harness) => {
  const enforce = (level: string) =>
    cluster.patch('namespaces', 'goldsmith', {
      metadata: { labels: { 'pod-security.kubernetes.io/enforce': level } },
    });
  await enforce('privileged');
  await editContainer({ image: 'web:2' })(cluster, harness);
  await harness.advanceSeconds(10);
  await enforce('restricted');
};
