import type { NodeLoad } from '#exercise/start/warm-up';
import { type ClusterPicture, type NodePicture, type PodPicture, plural, t } from '#simulation';

/** A node with more Pods than this is shown as overloaded. */
const overloadThreshold = 5;

/**
 * Builds a picture of each node's Pods and the pending ones. `podsOn` returns the names of a node's
 * Pods.
 */
export function nodesPicture(
  nodes: readonly NodeLoad[],
  podsOn: (node: NodeLoad) => string[],
  waiting: readonly string[],
): ClusterPicture {
  return {
    isBrief: true,
    parts: [],
    nodes: nodes.map((node) => describeNode(node, podsOn(node))),
    waiting: describePods(waiting, 'waiting'),
  };
}

export function isOverloaded({ pods, ready }: NodeLoad): boolean {
  return ready && pods > overloadThreshold;
}

function describeNode(node: NodeLoad, names: readonly string[]): NodePicture {
  const { name, ready: isReady } = node;
  const drawn = { name, isReady, pods: describePods(names, isReady ? 'running' : 'failing') };
  const pods = plural('{count} Pod', '{count} Pods', node.pods);
  if (!isReady)
    return node.pods === 0 ? drawn : { ...drawn, note: t('{pods} cannot run', { pods }) };
  if (isOverloaded(node))
    return { ...drawn, note: t('{pods}, overloaded', { pods }), isWrong: true };
  return { ...drawn, note: pods };
}

function describePods(names: readonly string[], state: PodPicture['state']): PodPicture[] {
  return names.map((name) => ({ name, state }));
}
