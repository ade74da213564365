import type { PersistentVolumeClaim } from 'course/kit';
import type { GoalCluster } from '../goal-cluster.ts';

/** Deletes a claim and creates it again, because a player cannot edit it. It asks for 1Gi on one node, unless `wishes` differ. */
export async function replaceClaim(
  cluster: GoalCluster,
  name: string,
  wishes: PersistentVolumeClaim['spec'],
): Promise<void> {
  await cluster.delete('persistentvolumeclaims', name);
  await cluster.waitFor(async () => !(await cluster.get('persistentvolumeclaims', name)));
  await cluster.create('persistentvolumeclaims', {
    metadata: { name },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
      ...wishes,
    },
  });
}
