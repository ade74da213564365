import { t } from '../../../text/messages.ts';
import { checkReplicas } from './check-replicas.ts';
import type { GoalCluster } from './goal-cluster.ts';

/**
 * Waits until a Deployment has `count` ready Pods, and rejects on a timeout. For goals that break
 * something once their app is running.
 */
export async function waitForPods(
  cluster: GoalCluster,
  name: string,
  count: number,
): Promise<void> {
  const areReady = async () => (await checkReplicas(cluster, name, count)) === undefined;
  if (!(await cluster.waitFor(areReady)))
    throw new Error(t("the Pods of {name} didn't become ready", { name }));
}
