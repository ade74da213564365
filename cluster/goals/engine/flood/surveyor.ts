// The agent `surveyor` fills the apiserver's seats by listing large ConfigMaps over and over.
import type { Container } from 'course/kit';
import type { GoalCluster } from '../goal-cluster.ts';

/** The approximate size of a list of all the large ConfigMaps. */
const listBytes = 200_000;
const configMapCount = 20;
const layout = 'rail sleeper '.repeat(750);

/**
 * Makes each list hold one of the 8 seats for this long, however fast the computer is. That only
 * lasts until the apiserver restarts.
 */
export function slowDownLists(cluster: GoalCluster, seconds: number): Promise<void> {
  return cluster.interfere({ do: 'shrink', seatBytesPerSecond: listBytes / seconds });
}

/** Creates the ConfigMaps `<prefix>-1`, `<prefix>-2` and so on, unless they exist. */
export async function createLargeConfigMaps(cluster: GoalCluster, prefix: string): Promise<void> {
  for (const name of listNames(prefix)) {
    await cluster.createIfAbsent('configmaps', { metadata: { name }, data: { layout } });
  }
}

/** Returns the name of a large ConfigMap that has been changed or deleted. */
export async function findDamagedConfigMap(
  cluster: GoalCluster,
  prefix: string,
): Promise<string | undefined> {
  const intact = (await cluster.list('configmaps')).filter(({ data }) => data?.layout === layout);
  return listNames(prefix).find((name) => !intact.some(({ metadata }) => metadata.name === name));
}

export function buildSurveyor(workers: string): Container {
  return { name: 'surveyor', image: 'course-surveyor', env: [{ name: 'WORKERS', value: workers }] };
}

export function getWorkers(container: Container | undefined): string | undefined {
  return container?.env?.findLast(({ name }) => name === 'WORKERS')?.value;
}

function listNames(prefix: string): string[] {
  return Array.from({ length: configMapCount }, (_, index) => `${prefix}-${index + 1}`);
}
