import type { Container, Pod, Stored } from 'course/kit';
import type { ContainerEnvQuery } from '../../../kubernetes/components/kubelet/kubelet.ts';
import { checkRunning } from '../check-deployment.ts';
import type { GoalCluster } from '../goal-cluster.ts';

/** The running Pods with this value of the label `app`. */
export async function listAppPods(cluster: GoalCluster, app: string): Promise<Stored<Pod>[]> {
  return (await cluster.list('pods')).filter(
    ({ metadata, status }) =>
      metadata.labels?.app === app && !metadata.deletionTimestamp && status?.phase === 'Running',
  );
}

/** What is missing until each of these Deployments runs, with one Pod or more that have its name as their label `app`. */
export async function tellStoppedApp(
  cluster: GoalCluster,
  ...apps: readonly string[]
): Promise<string | undefined> {
  for (const app of apps) {
    const stopped = await checkRunning(cluster, app);
    if (stopped) return stopped;
    if ((await listAppPods(cluster, app)).length === 0)
      return `No running Pod has the label \`app=${app}\`.`;
  }
  return undefined;
}

/** A variable as a Pod's container got it at its start: a later change of a ConfigMap does not reach it. '' when it is not set. */
export async function readVariable(
  cluster: GoalCluster,
  { metadata, spec }: Stored<Pod>,
  name: string,
): Promise<string> {
  for (const container of spec?.containers ?? []) {
    const about: ContainerEnvQuery = { uid: metadata.uid, container: container.name };
    const given = await cluster.ask<Container['env'] | null>({ to: spec?.nodeName ?? '', about });
    const found = (given ?? container.env)?.findLast((each) => each.name === name);
    if (found) return found.value ?? '';
  }
  return '';
}
