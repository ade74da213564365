import type { PersistentVolumeClaim } from 'course/kit';
import type { GoalCluster } from '../goal-cluster.ts';

/**
 * Deletes and recreates a claim, because its spec can't be edited. Defaults to 1Gi and
 * `ReadWriteOnce`.
 */
export async function replaceClaim(
  cluster: GoalCluster,
  name: string,
  overrides: PersistentVolumeClaim['spec'],
): Promise<void> {
  await cluster.delete('persistentvolumeclaims', name);
  await cluster.waitFor(async () => !(await cluster.get('persistentvolumeclaims', name)));
  await cluster.create('persistentvolumeclaims', {
    metadata: { name },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
      ...overrides,
    },
  });
}
