import type { Client, Clock, Controller, Lister, Node, Pod, Stored, SyncResult } from 'course/kit';
import {
  createDisruptionTarget,
  type PodCondition,
  replaceCondition,
} from '../disruption/disruption-target.ts';

/** A node that is made again within this time keeps its Pods. */
const patienceMs = 40_000;

/** The key for Pods that have no node yet. No node can have this name. */
export const unscheduledKey = '<none>';

/** Whether a node is not ready, and a person has said that its machine is off. */
export function isOutOfService({ spec, status }: Node): boolean {
  return (
    (spec?.taints ?? []).some(({ key }) => key === 'node.kubernetes.io/out-of-service') &&
    !status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True')
  );
}

/** What LostPods work with. */
export interface LostPodsParts {
  readonly client: Client;
  readonly clock: Clock;
  readonly nodes: Lister<Node>;
  readonly pods: Lister<Pod>;
}

/**
 * Fails and deletes the Pods whose end no kubelet will report: those on a node that doesn't exist, and terminating Pods that are
 * unscheduled or on a node that is out of service. A key is the name of a node, or `unscheduledKey`.
 * Upstream: kubernetes pkg/controller/podgc/gc_controller.go, gcOrphaned, gcTerminating and gcUnscheduledTerminating.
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
    const lost = pods.list().filter(({ spec }) => (spec?.nodeName || unscheduledKey) === node);
    const found = nodes.get('', node);
    const isUnscheduled = node === unscheduledKey;
    if (isUnscheduled || (found && isOutOfService(found)))
      for (const pod of lost) if (pod.metadata.deletionTimestamp) this.#delete(pod);
    if (lost.length === 0 || found || isUnscheduled) {
      this.#missing.delete(node);
      return undefined;
    }
    const since = this.#missing.get(node) ?? clock.now();
    this.#missing.set(node, since);
    const left = since + patienceMs - clock.now();
    if (left > 0) return { requeueAfterMs: left };
    const why = createDisruptionTarget(
      'DeletionByPodGC',
      'PodGC: node no longer exists',
      clock.now(),
    );
    for (const pod of lost) this.#delete(pod, why);
    return undefined;
  }

  #delete(pod: Stored<Pod>, why?: PodCondition): void {
    const { client } = this.#parts;
    const { namespace = '', name } = pod.metadata;
    const { status } = pod;
    if (status?.phase !== 'Succeeded' && status?.phase !== 'Failed') {
      const conditions = why ? replaceCondition(status, why) : status?.conditions;
      client.updateStatus('pods', { ...pod, status: { ...status, phase: 'Failed', conditions } });
    }
    client.delete('pods', namespace, name, { gracePeriodSeconds: 0 });
  }
}
