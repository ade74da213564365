import type {
  Client,
  Clock,
  Controller,
  Lister,
  Node,
  Pod,
  PodCondition,
  Stored,
  SyncResult,
} from 'course/kit';
import { createDisruptionTarget, replaceCondition } from '../disruption/disruption-target.ts';

/** A node that is recreated within this time keeps its Pods. */
const quarantineMs = 40_000;

/** The queue key for unscheduled Pods. It isn't a valid node name. */
export const unscheduledKey = '<none>';

/**
 * Returns true if a node isn't ready and an operator has tainted it as out of service, meaning that
 * its machine is off.
 */
export function isOutOfService({ spec, status }: Node): boolean {
  return (
    (spec?.taints ?? []).some(({ key }) => key === 'node.kubernetes.io/out-of-service') &&
    !status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True')
  );
}

export interface PodGcControllerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly nodes: Lister<Node>;
  readonly pods: Lister<Pod>;
}

/**
 * Fails and deletes Pods that no kubelet will clean up: those on a node that doesn't exist, and
 * terminating Pods that are unscheduled or on an out-of-service node. A queue key is a node name or
 * `unscheduledKey`.
 * Upstream: kubernetes pkg/controller/podgc/gc_controller.go, gcOrphaned, gcTerminating and
 * gcUnscheduledTerminating.
 */
export class PodGcController implements Controller {
  readonly #options: PodGcControllerOptions;
  /** When each node was first seen to be missing. */
  readonly #missingSince = new Map<string, number>();

  constructor(options: PodGcControllerOptions) {
    this.#options = options;
  }

  sync(nodeName: string): SyncResult {
    const { clock, nodes, pods } = this.#options;
    const nodePods = pods
      .list()
      .filter(({ spec }) => (spec?.nodeName || unscheduledKey) === nodeName);
    const existingNode = nodes.get('', nodeName);
    const isUnscheduled = nodeName === unscheduledKey;
    if (isUnscheduled || (existingNode && isOutOfService(existingNode))) {
      for (const pod of nodePods) {
        if (pod.metadata.deletionTimestamp) this.#delete(pod);
      }
    }
    if (nodePods.length === 0 || existingNode || isUnscheduled) {
      this.#missingSince.delete(nodeName);
      return undefined;
    }
    const since = this.#missingSince.get(nodeName) ?? clock.now();
    this.#missingSince.set(nodeName, since);
    const remainingMs = since + quarantineMs - clock.now();
    if (remainingMs > 0) return { requeueAfterMs: remainingMs };
    const condition = createDisruptionTarget(
      'DeletionByPodGC',
      'PodGC: node no longer exists',
      clock.now(),
    );
    for (const pod of nodePods) this.#delete(pod, condition);
    return undefined;
  }

  #delete(pod: Stored<Pod>, condition?: PodCondition): void {
    const { client } = this.#options;
    const { namespace = '', name } = pod.metadata;
    const { status } = pod;
    if (status?.phase !== 'Succeeded' && status?.phase !== 'Failed') {
      const conditions = condition ? replaceCondition(status, condition) : status?.conditions;
      client.updateStatus('pods', { ...pod, status: { ...status, phase: 'Failed', conditions } });
    }
    client.delete('pods', namespace, name, { gracePeriodSeconds: 0 });
  }
}
