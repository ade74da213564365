import { keyOf, type NodeInfo, type Pod, type SchedulerPlugin } from 'course/kit';

/**
 * Tracks the Pods that have preempted others, so that the freed space on their nominated nodes is
 * reserved for them.
 */
export class Nominations {
  readonly #pods = new Map<string, Pod>();

  /**
   * Records a Pod's latest state. A Pod that is bound or being deleted no longer needs a
   * reservation.
   */
  update(pod: Pod): void {
    const { metadata, spec, status } = pod;
    const isNominated =
      status?.nominatedNodeName && !spec?.nodeName && !metadata?.deletionTimestamp;
    if (isNominated) this.#pods.set(keyOf(pod), pod);
    else this.#pods.delete(keyOf(pod));
  }

  forget(key: string): void {
    this.#pods.delete(key);
  }

  /**
   * Wraps a plugin so that its filter also counts the Pods nominated for a node. Otherwise, a
   * victim's replacement could take the space before the Pod that preempted it.
   * Upstream: kubernetes pkg/scheduler/framework/runtime/framework.go,
   * RunFilterPluginsWithNominatedPods.
   */
  wrapPlugin({ filter, ...plugin }: SchedulerPlugin): SchedulerPlugin {
    if (!filter) return plugin;
    return {
      ...plugin,
      filter: (pod, nodeInfo, nodeInfos) => {
        const status = filter(pod, nodeInfo, nodeInfos);
        const nominated =
          status.code === 'Success' ? this.#findNominatedPods(pod, keyOf(nodeInfo.node)) : [];
        if (nominated.length === 0) return status;
        const withNominated = { ...nodeInfo, pods: [...nodeInfo.pods, ...nominated] };
        return filter(pod, withNominated, replaceNode(nodeInfos, withNominated));
      },
    };
  }

  /**
   * Returns the other Pods nominated for a node with at least this Pod's priority. A Pod never
   * yields to a lower-priority one.
   */
  #findNominatedPods(pod: Pod, nodeName: string): Pod[] {
    const podKey = keyOf(pod);
    const priority = getPodPriority(pod);
    return [...this.#pods]
      .filter(([key, each]) => key !== podKey && getPodPriority(each) >= priority)
      .map(([, each]) => each)
      .filter(({ status }) => status?.nominatedNodeName === nodeName);
  }
}

/** Returns the nodes with one node's info replaced. */
export function replaceNode(nodeInfos: readonly NodeInfo[], replacement: NodeInfo): NodeInfo[] {
  const name = keyOf(replacement.node);
  return nodeInfos.map((each) => (keyOf(each.node) === name ? replacement : each));
}

export function getPodPriority({ spec }: Pod): number {
  return spec?.priority ?? 0;
}
