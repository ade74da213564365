// The exercises only read the requests in a Pod's containers. These functions put in-place resize
// and Pod-level resources in those terms.
import type { NodeInfo, Pod } from 'course/kit';
import { mapResources, requestsMore, withStatusResources } from '../../objects/pod-resources.ts';

/** Every scheduling attempt looks at all Pods, and a Pod object never changes. */
const cache = new WeakMap<Pod, Pod>();

/** Returns a Pod whose containers request everything that the scheduler must reserve for it. */
export function withEffectiveRequests(pod: Pod): Pod {
  if (!cache.has(pod)) cache.set(pod, movePodLevelRequests(withStatusResources(pod)));
  return cache.get(pod)!;
}

/** Applies `withEffectiveRequests` to a node's Pods. */
export function withEffectivePods(nodeInfo: NodeInfo): NodeInfo {
  const pods = nodeInfo.pods.map(withEffectiveRequests);
  return pods.every((pod, i) => pod === nodeInfo.pods[i]) ? nodeInfo : { ...nodeInfo, pods };
}

/**
 * Returns true if an update makes a Pod smaller, so that it or another pending Pod may now fit. The
 * exercise's queue has no event for that, so callers report that the old Pod was deleted.
 */
export function isScaledDown(old: Pod, pod: Pod): boolean {
  return requestsMore(withEffectiveRequests(old), withEffectiveRequests(pod));
}

/** Moves Pod-level requests to the first container, in place of the containers' own. */
function movePodLevelRequests(pod: Pod): Pod {
  const podRequests = pod.spec?.resources?.requests;
  if (!podRequests) return pod;
  const zeroRequests = Object.fromEntries(Object.keys(podRequests).map((name) => [name, '0']));
  const first = pod.spec?.containers[0]?.name;
  return mapResources(pod, ({ name, resources }) => ({
    requests: { ...resources?.requests, ...(name === first ? podRequests : zeroRequests) },
  }));
}
