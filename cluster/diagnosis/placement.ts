import type { Node, Pod, PodSpec, Stored, Taint } from 'course/kit';
import type { DiagnosisCluster } from './diagnosis-cluster.ts';
import { buildPod, type List, nameOf, podsUrl } from './objects.ts';

/** The nodes of the diagnosis cluster. */
export const nodes = ['node-1', 'node-2', 'node-3'];

export const hostnameLabel = 'kubernetes.io/hostname';

/** Creates one Pod per spec. The labels default to `app=<name>`. */
export async function createPods(
  cluster: DiagnosisCluster,
  specs: Readonly<Record<string, Partial<PodSpec>>>,
  labels?: Record<string, string>,
): Promise<void> {
  for (const [name, spec] of Object.entries(specs)) {
    const { metadata, ...pod } = buildPod(name, spec);
    await cluster.request('POST', podsUrl, {
      ...pod,
      metadata: { ...metadata, ...(labels && { labels }) },
    });
  }
}

/**
 * Waits until each Pod is on its expected node. Use `none` for a Pod that must stay unscheduled.
 */
export async function waitForPlacement(
  cluster: DiagnosisCluster,
  expectedNodes: Readonly<Record<string, string>>,
  seconds?: number,
): Promise<void> {
  await cluster.advanceSeconds(2);
  await cluster.eventually(
    () => getPlacement(cluster, Object.keys(expectedNodes)),
    expectedNodes,
    seconds,
  );
}

/** Waits until the Pods occupy these nodes, regardless of which Pod is on which. */
export async function waitForSpread(
  cluster: DiagnosisCluster,
  names: readonly string[],
  expectedNodes: readonly string[],
): Promise<void> {
  await cluster.advanceSeconds(2);
  const readNodes = async () => Object.values(await getPlacement(cluster, names)).sort();
  await cluster.eventually(readNodes, expectedNodes);
}

/** Maps each Pod's name to its node, or to `none` if it's unscheduled. */
export async function getPlacement(
  cluster: DiagnosisCluster,
  names: readonly string[],
): Promise<Readonly<Record<string, string>>> {
  const { items } = await cluster.get<List<Pod>>(podsUrl);
  const nodeOf = (name: string) => items.find((pod) => nameOf(pod) === name)?.spec?.nodeName;
  return Object.fromEntries(names.map((name) => [name, nodeOf(name) || 'none']));
}

/** Deletes all Pods to free up the nodes for the next check. */
export async function removePods(cluster: DiagnosisCluster): Promise<void> {
  await cluster.request('DELETE', podsUrl);
  await cluster.eventually(async () => (await cluster.get<List<Pod>>(podsUrl)).items.length, 0);
}

/** Replaces a node's taints. */
export async function setTaints(
  cluster: DiagnosisCluster,
  name: string,
  taints: Taint[],
): Promise<void> {
  const node = await cluster.get<Stored<Node>>(`/api/v1/nodes/${name}`);
  await cluster.request('PUT', `/api/v1/nodes/${name}`, {
    ...node,
    spec: { ...node.spec, taints },
  });
}
