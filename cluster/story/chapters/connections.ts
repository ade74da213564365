import type { Pod } from 'course/kit';
import { listNames } from '#simulation';
import { shortNameOf } from '#small-cluster';
import type { StoryCluster } from '../story-cluster.ts';
import { podsOf, readyPods, web, whatPodsLack } from './view.ts';

/** An address that no Pod of the story has: that of a client on node-1. */
const client = '10.244.1.250';

/** Where connections to the Service end, opened by a client on node-1. */
export function destinations(cluster: StoryCluster): string[] {
  return [...shares(cluster).keys()].sort();
}

/** Whether each of these ends is as probable as any other. */
function haveEqualChances(cluster: StoryCluster): boolean {
  const each = [...shares(cluster).values()];
  return Math.max(...each) - Math.min(...each) < 1e-6;
}

/** The probability of each end: a Pod by the end of its name, or `REJECT`. */
function shares(cluster: StoryCluster): Map<string, number> {
  const { spec } = cluster.you.get('services', 'default', web);
  const [node] = cluster.machines;
  const outcomes = node!.connect(client, spec!.clusterIP!, 80);
  const names = new Map(podsOf(cluster).map((pod) => [pod.status?.podIP, shortNameOf(pod)]));
  const found = new Map<string, number>();
  for (const { verdict, destination, probability } of outcomes) {
    const end = verdict === 'ACCEPT' ? (names.get(destination) ?? destination) : verdict;
    found.set(end, (found.get(end) ?? 0) + probability);
  }
  return found;
}

/** The same in a sentence, once they have equal chances. */
export function connections(cluster: StoryCluster): string {
  const found = destinations(cluster);
  const opened = 'A client on node-1 connects to the Service.';
  if (found.includes('REJECT'))
    return `${opened} The kernel rejects the connection because the Service has no Pods.`;
  return `${opened} The rules that kube-proxy wrote send each connection to a random Pod, with an equal chance for ${listNames(found)}.`;
}

/** What is missing until the Deployment has what its spec says and nothing else, and connections reach exactly that. */
export function whatTheDeploymentLacks(cluster: StoryCluster): string | undefined {
  return whatPodsLack(cluster) ?? whatConnectionsMiss(cluster, readyPods(cluster));
}

/** What is missing until connections to the Service reach each of these Pods with equal chances, and nothing else. */
export function whatConnectionsMiss(
  cluster: StoryCluster,
  pods: readonly Pod[],
): string | undefined {
  const names = pods.map(shortNameOf).sort();
  const reached = destinations(cluster);
  if (reached.join() !== names.join())
    return `connections to the Service go to ${listNames(reached)} instead of ${listNames(names)}`;
  if (haveEqualChances(cluster)) return undefined;
  return `connections to the Service reach ${listNames(names)}, but aren't spread evenly`;
}
