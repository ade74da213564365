import { apiResources, type Pod, type PodSpec } from 'course/kit';
import { getUnschedulableMessage } from '#kubernetes-logic';
import { t } from '../../../../text/messages.ts';
import { resourceUrl } from '../../../kubernetes/objects/resource-url.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { listOwnedPods } from '../workload-pods.ts';
import { holdsFor } from './polling.ts';

/** A Job that sets off an outage. It runs until it's removed. */
export class TriggerJob {
  constructor(
    readonly name: string,
    private readonly spec: PodSpec,
  ) {}

  /** Creates the Job and waits for its Pod to run. Returns why it doesn't, if it doesn't. */
  async start(cluster: GoalCluster): Promise<string | undefined> {
    const spec = { ...this.spec, restartPolicy: 'OnFailure', terminationGracePeriodSeconds: 1 };
    await cluster.create('jobs', { metadata: { name: this.name }, spec: { template: { spec } } });
    let obstacle: string | undefined;
    const isStuck = holdsFor(20, async () => {
      obstacle = await findJobObstacle(cluster, this.name);
      return obstacle !== undefined;
    });
    await cluster.waitFor(async () => (await this.isRunning(cluster)) || isStuck(), 240);
    if (await this.isRunning(cluster)) return undefined;
    const { name } = this;
    return obstacle
      ? t("The Job `{name}` has to run, but it can't: {reason}", { name, reason: obstacle })
      : t("The Job `{name}` has to run, but its Pod didn't start.", { name });
  }

  async isRunning(cluster: GoalCluster): Promise<boolean> {
    const [pod] = await listOwnedPods(cluster, await cluster.get('jobs', this.name));
    return pod?.status?.phase === 'Running';
  }

  remove(cluster: GoalCluster): Promise<void> {
    return removeJob(cluster, this.name);
  }
}

/** Deletes a Job, if there is one, and waits until its Pods are gone. */
export async function removeJob(cluster: GoalCluster, name: string): Promise<void> {
  const url = resourceUrl(apiResources.jobs, cluster.namespace, name);
  await cluster.request({ method: 'DELETE', url, body: { propagationPolicy: 'Background' } });
  const listPods = async () =>
    (await cluster.list('pods')).filter((pod) => pod.metadata.labels?.['job-name'] === name);
  // The learner may have orphaned a Pod, which the garbage collector would leave running.
  for (const { metadata } of await listPods()) await cluster.delete('pods', metadata.name);
  await cluster.waitFor(async () => (await listPods()).length === 0);
}

/** Returns why a Job can't create a Pod, or why one of its Pods can't be scheduled. */
export async function findJobObstacle(
  cluster: GoalCluster,
  name: string,
): Promise<string | undefined> {
  const job = await cluster.get('jobs', name);
  const pods = await listOwnedPods(cluster, job);
  if (pods.length > 0) return pods.map(describeUnschedulable).find(Boolean);
  return (await cluster.list('events')).find(
    ({ reason, involvedObject }) =>
      reason === 'FailedCreate' && involvedObject.uid === job?.metadata.uid,
  )?.message;
}

/** Returns the scheduler's message if it found no node for a Pod, even by preempting others. */
export function describeUnschedulable(pod: Pod): string | undefined {
  const { nominatedNodeName, conditions = [] } = pod.status ?? {};
  const isStuck = !nominatedNodeName && conditions.some(({ reason }) => reason === 'Unschedulable');
  return isStuck ? getUnschedulableMessage(pod) : undefined;
}
