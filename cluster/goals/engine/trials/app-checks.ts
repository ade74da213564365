// Tests whether the app in a ready Pod really works. Readiness isn't enough, because a container
// that only sleeps is ready too.
import type { Container, Pod, Stored } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import { listServedPorts } from '../../../runtime/images/served-ports.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { commandLineOf } from '../pod-template.ts';
import type { PodCheck } from '../workload-pods.ts';
import { cacheTrial } from './cache-trial.ts';
import { curlFrom } from './container-exec.ts';

/** A web page and the container that served it. */
export interface Page {
  readonly server: Container;
  readonly body: string;
}

/**
 * Fetches a page from inside the Pod, so that no NetworkPolicy applies. Returns undefined if no
 * container serves it.
 */
export function fetchPage(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  path = '/',
): Promise<Page | undefined> {
  const restartCounts = pod.status?.containerStatuses?.map(({ restartCount }) => restartCount);
  return cacheTrial(cluster, [pod.metadata.uid, restartCounts, path], async () => {
    for (const server of pod.spec?.containers ?? []) {
      for (const port of listServedPorts(server)) {
        const url = `http://${pod.status?.podIP}:${port}${path}`;
        const { status, body } = await curlFrom(cluster, { pod, container: server.name }, url);
        if (status >= 200 && status < 400) return { server, body };
      }
    }
    return undefined;
  });
}

export const servesPage: PodCheck = async (pod, cluster) =>
  (await fetchPage(cluster, pod))
    ? undefined
    : t("The Pod `{pod}` is ready, but it isn't serving a web page.", { pod: pod.metadata.name });

/**
 * Finds the container that runs this command line, however it's split across `command`, `args` and
 * lines.
 */
export function findContainerByCommand(
  { spec }: Pick<Pod, 'spec'>,
  line: string,
): Container | undefined {
  return spec?.containers.find((each) => commandLineOf(each).endsWith(line));
}
