// Checks for the outages in which one client of the apiserver takes down another. Their programs
// are in cluster/runtime/shim/api-clients/.
import type { Pod, Stored } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import { checkDeployment } from '../check-deployment.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { checkServiceRouting } from '../network/service-traffic.ts';
import { readLog } from '../trials/container-exec.ts';
import { listOwnedPods } from '../workload-pods.ts';

/** Checks that a Deployment of `course-desk` serves requests through its Service. */
export async function checkDesk(cluster: GoalCluster, name: string): Promise<string | undefined> {
  return (
    (await checkDeployment(cluster, name, { image: 'course-desk' })) ??
    ((await isDeskServing(cluster, name))
      ? await checkServiceRouting(cluster, name, 80, name)
      : t('`{name}` responds to every request with 503.', { name }))
  );
}

/**
 * Returns whether any of the Deployment's Pods holds its Lease. It reads their logs, because their
 * status may be stale and a request could time out on a busy computer.
 */
export async function isDeskServing(cluster: GoalCluster, name: string): Promise<boolean> {
  for (const pod of await listOwnedPods(cluster, await cluster.get('deployments', name))) {
    const line = await findLogLine(cluster, pod, /^(Serving|Not serving):/);
    if (line?.startsWith('Serving')) return true;
  }
  return false;
}

/** Returns the last of a Pod's recent log lines that matches. */
export async function findLogLine(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  pattern: RegExp,
): Promise<string | undefined> {
  return (await readLog(cluster, { pod })).split('\n').findLast((line) => pattern.test(line));
}

/** Creates a `findEvidence` that quotes a log line from one of the goal's Pods. */
export function quoteLog(app: string, pattern: RegExp) {
  return async (cluster: GoalCluster): Promise<string | undefined> => {
    for (const pod of await cluster.list('pods')) {
      const line = pod.metadata.labels?.app === app && (await findLogLine(cluster, pod, pattern));
      if (line) return `pod/${pod.metadata.name}: ${line}`;
    }
    return undefined;
  };
}

/** Creates a `findEvidence` that quotes the first matching line of the apiserver's metrics. */
export function quoteMetric(pattern: RegExp) {
  return async (cluster: GoalCluster): Promise<string | undefined> => {
    const response = await cluster.request<{ message: string }>({ method: 'GET', url: '/metrics' });
    return response?.message.split('\n').find((line) => pattern.test(line));
  };
}

/** Returns whether a Pod's first container runs this image's own program. */
export function runsProgram({ spec }: Stored<Pod>, image: string): boolean {
  const [container] = spec?.containers ?? [];
  return container?.image?.split(':')[0] === image && !container.command && !container.args;
}
