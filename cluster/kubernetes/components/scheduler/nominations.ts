import { keyOf, type NodeInfo, type Pod, type SchedulerPlugin } from 'course/kit';

/** The Pods for which others had to go, and the nodes on which their room is kept for them. */
export class Nominations {
  readonly #pods = new Map<string, Pod>();

  /** Something is new about a Pod. One that has a node, or is being deleted, needs no room any more. */
  note(pod: Pod): void {
    const { metadata, spec, status } = pod;
    const waits = status?.nominatedNodeName && !spec?.nodeName && !metadata?.deletionTimestamp;
    if (waits) this.#pods.set(keyOf(pod), pod);
    else this.#pods.delete(keyOf(pod));
  }

  forget(key: string): void {
    this.#pods.delete(key);
  }

  /**
   * The same plugin, which keeps the room on a node for the Pods that are named for it: otherwise, a new Pod that takes the
   * place of a victim could be faster than the Pod for which the victim had to go.
   * Upstream: kubernetes pkg/scheduler/framework/runtime/framework.go, RunFilterPluginsWithNominatedPods.
   */
  respectedBy({ filter, ...plugin }: SchedulerPlugin): SchedulerPlugin {
    if (!filter) return plugin;
    return {
      ...plugin,
      filter: (pod, on, all) => {
        const status = filter(pod, on, all);
        const expected = status.code === 'Success' ? this.#findExpected(pod, keyOf(on.node)) : [];
        if (expected.length === 0) return status;
        const later = { ...on, pods: [...on.pods, ...expected] };
        return filter(pod, later, replaceNode(all, later));
      },
    };
  }

  /** A more important Pod does not wait for one that is less important. */
  #findExpected(pod: Pod, nodeName: string): Pod[] {
    const [own, priority] = [keyOf(pod), priorityOf(pod)];
    return [...this.#pods]
      .filter(([key, each]) => key !== own && priorityOf(each) >= priority)
      .map(([, each]) => each)
      .filter(({ status }) => status?.nominatedNodeName === nodeName);
  }
}

/** All nodes, with this state of one of them. */
export function replaceNode(all: readonly NodeInfo[], one: NodeInfo): NodeInfo[] {
  const name = keyOf(one.node);
  return all.map((each) => (keyOf(each.node) === name ? one : each));
}

export function priorityOf({ spec }: Pod): number {
  return spec?.priority ?? 0;
}
