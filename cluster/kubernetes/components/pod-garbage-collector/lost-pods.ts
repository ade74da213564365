import type { Client, Clock, Controller, Lister, Node, Pod, Stored, SyncResult } from 'course/kit';
import { disruptionTarget, replaceCondition } from '../disruption/disruption-target.ts';

/** A node that is made again within this time keeps its Pods. */
const patienceMs = 40_000;

/** What LostPods work with. */
export interface LostPodsParts {
  readonly client: Client;
  readonly clock: Clock;
  readonly nodes: Lister<Node>;
  readonly pods: Lister<Pod>;
}

/**
 * Deletes the Pods of nodes that do not exist, because no kubelet reports their end. A key is the name of a node.
 * Settled by kubernetes pkg/controller/podgc/gc_controller.go, gcOrphaned.
 */
export class LostPods implements Controller {
  readonly #parts: LostPodsParts;
  /** Since when each node is missing. */
  readonly #missing = new Map<string, number>();

  constructor(parts: LostPodsParts) {
    this.#parts = parts;
  }

  sync(node: string): SyncResult {
    const { clock, nodes, pods } = this.#parts;
    const lost = pods.list().filter(({ spec }) => spec?.nodeName === node);
    if (lost.length === 0 || nodes.get('', node)) {
      this.#missing.delete(node);
      return undefined;
    }
    const since = this.#missing.get(node) ?? clock.now();
    this.#missing.set(node, since);
    const left = since + patienceMs - clock.now();
    if (left > 0) return { requeueAfterMs: left };
    for (const pod of lost) this.#delete(pod);
    return undefined;
  }

  #delete(pod: Stored<Pod>): void {
    const { client, clock } = this.#parts;
    const { namespace = '', name } = pod.metadata;
    const { status } = pod;
    const why = disruptionTarget('DeletionByPodGC', 'PodGC: node no longer exists', clock.now());
    if (status?.phase !== 'Succeeded' && status?.phase !== 'Failed') {
      const conditions = replaceCondition(status, why);
      client.updateStatus('pods', { ...pod, status: { ...status, phase: 'Failed', conditions } });
    }
    client.delete('pods', namespace, name, { gracePeriodSeconds: 0 });
  }
}
