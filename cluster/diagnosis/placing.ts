import type { Node, Pod, PodSpec, Stored, Taint } from 'course/kit';
import type { DiagnosisCluster } from './diagnosis-cluster.ts';
import { type List, makePod, nameOf, podsUrl } from './objects.ts';

/** The nodes of a tour. */
export const nodes = ['node-1', 'node-2', 'node-3'];

/** The label by which Pods choose a node. */
export const hostname = 'kubernetes.io/hostname';

/** Creates Pods with these labels, by default `app=name`. */
export async function createPods(
  cluster: DiagnosisCluster,
  specs: Readonly<Record<string, Partial<PodSpec>>>,
  labels?: Record<string, string>,
): Promise<void> {
  for (const [name, spec] of Object.entries(specs)) {
    const { metadata, ...pod } = makePod(name, spec);
    await cluster.do('POST', podsUrl, {
      ...pod,
      metadata: { ...metadata, ...(labels && { labels }) },
    });
  }
}

/** Waits until each Pod is on its node. `none` is for a Pod that must not get one. */
export async function awaitPlaces(
  cluster: DiagnosisCluster,
  places: Readonly<Record<string, string>>,
  seconds?: number,
): Promise<void> {
  await cluster.pass(2);
  await cluster.await(() => placesOf(cluster, Object.keys(places)), places, seconds);
}

/** The same when it does not matter which Pod is where. */
export async function awaitSpread(
  cluster: DiagnosisCluster,
  names: readonly string[],
  places: readonly string[],
): Promise<void> {
  await cluster.pass(2);
  const look = async () => Object.values(await placesOf(cluster, names)).sort();
  await cluster.await(look, places);
}

/** The node of each Pod, or `none`, by the Pod's name. */
export async function placesOf(
  cluster: DiagnosisCluster,
  names: readonly string[],
): Promise<Readonly<Record<string, string>>> {
  const { items } = await cluster.get<List<Pod>>(podsUrl);
  const placeOf = (name: string) => items.find((pod) => nameOf(pod) === name)?.spec?.nodeName;
  return Object.fromEntries(names.map((name) => [name, placeOf(name) || 'none']));
}

/** Makes room for the next check. */
export async function removePods(cluster: DiagnosisCluster): Promise<void> {
  await cluster.do('DELETE', podsUrl);
  await cluster.await(async () => (await cluster.get<List<Pod>>(podsUrl)).items.length, 0);
}

/** Gives a node these taints, and no others. */
export async function taint(
  cluster: DiagnosisCluster,
  name: string,
  taints: Taint[],
): Promise<void> {
  const node = await cluster.get<Stored<Node>>(`/api/v1/nodes/${name}`);
  await cluster.do('PUT', `/api/v1/nodes/${name}`, { ...node, spec: { ...node.spec, taints } });
}
