// Whether the application in a ready Pod does its work. A container that only sleeps is ready, too.
import type { Container, Pod, Stored } from 'course/kit';
import { listServedPorts } from '../../../runtime/images/served-ports.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import type { PodCheck } from '../own-pods.ts';
import { commandLineOf } from '../pod-template.ts';
import { callFrom } from './inside.ts';
import { rememberTrial } from './remember-trial.ts';

/** A page, and the container that has served it. */
export interface Page {
  readonly server: Container;
  readonly body: string;
}

/** Asks a Pod for a page, from inside, so that no policy is in the way. Undefined if it serves none there. */
export function fetchPage(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  path = '/',
): Promise<Page | undefined> {
  const runs = pod.status?.containerStatuses?.map(({ restartCount }) => restartCount);
  return rememberTrial(cluster, [pod.metadata.uid, runs, path], async () => {
    for (const server of pod.spec?.containers ?? [])
      for (const port of listServedPorts(server)) {
        const url = `http://${pod.status?.podIP}:${port}${path}`;
        const { status, body } = await callFrom(cluster, { pod, container: server.name }, url);
        if (status >= 200 && status < 400) return { server, body };
      }
    return undefined;
  });
}

export const servesPage: PodCheck = async (pod, cluster) =>
  (await fetchPage(cluster, pod))
    ? undefined
    : `The Pod \`${pod.metadata.name}\` is ready, but it isn't serving a web page.`;

/** The container that runs this command line. It does not matter which words are `args`, nor how the lines are broken. */
export function findCommand({ spec }: Pick<Pod, 'spec'>, line: string): Container | undefined {
  return spec?.containers.find((each) => commandLineOf(each).endsWith(line));
}
