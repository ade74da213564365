import type { Container, Pod, Stored } from 'course/kit';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readPodSpec } from '../engine/pod-template.ts';

export const name = 'tea';
const imagePrefix = 'course-tea:';
/** Its health check and its cups work, but every pot fails. */
export const brokenImage = `${imagePrefix}friday`;

/** Finds the tea server among the containers, which may include a learner's sidecar. */
export function findServer(spec: Pod['spec']): Container | undefined {
  return spec?.containers.find(({ image }) => image?.startsWith(imagePrefix));
}

/** Returns the images of the latest good release and of the one that follows it. */
export async function getGoodImages(
  cluster: GoalCluster,
): Promise<{ readonly latest: string; readonly next: string }> {
  const versions = (await cluster.list('replicasets')).map(
    ({ spec }) => Number(findServer(spec?.template?.spec)?.image?.slice(imagePrefix.length)) || 1,
  );
  const version = Math.max(1, ...versions);
  return { latest: `${imagePrefix}${version}`, next: `${imagePrefix}${version + 1}` };
}

/** Changes the server's image and nothing else, like `kubectl set image`. */
export async function setImage(cluster: GoalCluster, image: string): Promise<void> {
  const spec = await readPodSpec(cluster, name);
  const server = findServer(spec);
  if (!server) return;
  server.image = image;
  await cluster.patch('deployments', name, { spec: { template: { spec } } });
}

/** Lists the Pods of every release, including those that are terminating. */
export async function listServers(cluster: GoalCluster): Promise<Stored<Pod>[]> {
  return (await cluster.list('pods')).filter(
    ({ metadata, status }) => metadata.labels?.app === name && status?.phase !== 'Failed',
  );
}

export function runsImage({ spec }: Pod, image: string): boolean {
  return findServer(spec)?.image === image;
}
