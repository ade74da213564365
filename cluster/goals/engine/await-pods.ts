import type { GoalCluster } from './goal-cluster.ts';
import { tellMissingPods } from './missing-pods.ts';

/** For goals that break something once their application runs. Rejects if the Deployment does not get so many ready Pods. */
export async function awaitPods(cluster: GoalCluster, name: string, wanted: number): Promise<void> {
  const areReady = async () => (await tellMissingPods(cluster, name, wanted)) === undefined;
  if (!(await cluster.waitFor(areReady)))
    throw new Error(`the Pods of ${name} didn't become ready`);
}
