import { ApiError } from '../api-error.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Client } from '../client.ts';
import type { Clock } from '../clock.ts';
import type { Node, Pod, Stored } from '../kubernetes.ts';
import { evictionDelayMs, type TolerationMatcher } from './eviction-delay.ts';
import type { Informer } from './informer.ts';
import { keyOf, splitKey } from './object-key.ts';
import type { Controller, SyncResult, WorkQueue } from './work-queue.ts';

export interface TaintEvictionParts {
  readonly client: Client;
  readonly nodes: Informer<Node>;
  readonly pods: Informer<Pod>;
  /** A queue of Pod keys, consumed by the code that runs the controller. */
  readonly queue: WorkQueue;
  readonly clock: Clock;
  readonly tolerates: TolerationMatcher;
}

/**
 * Evicts Pods that don't tolerate their node's NoExecute taints, or whose tolerations have expired. This version tracks
 * evictions and deletes Pods by uid.
 * Upstream: kubernetes v1.32, pkg/controller/tainteviction/taint_eviction.go.
 */
export class TaintEvictionController implements Controller {
  readonly #parts: TaintEvictionParts;
  /** Scheduled evictions by key. The uid distinguishes a new Pod with the same name. */
  readonly #evictions = new Map<string, { readonly uid: string; readonly at: number }>();

  constructor(parts: TaintEvictionParts) {
    bindMethods(this, TaintEvictionController);
    this.#parts = parts;
    const { nodes, pods, queue } = parts;
    const addPodsOf = (node: Stored<Node>) => {
      for (const pod of pods.list()) {
        if (pod.spec?.nodeName === node.metadata.name) queue.add(keyOf(pod));
      }
    };
    nodes.addEventHandler({ onAdd: addPodsOf, onUpdate: (_before, node) => addPodsOf(node) });
    pods.addEventHandler({
      onAdd: (pod) => queue.add(keyOf(pod)),
      onUpdate: (_before, pod) => queue.add(keyOf(pod)),
      onDelete: (pod) => queue.add('lastKnown' in pod ? pod.key : keyOf(pod)),
    });
  }

  /** Schedules, performs or cancels a Pod's eviction. A scheduled time is kept unless the Pod must go immediately. */
  sync(key: string): SyncResult {
    const now = this.#parts.clock.now();
    const { namespace, name } = splitKey(key);
    const pod = this.#parts.pods.get(namespace, name);
    const delay = pod && this.#delayOf(pod);
    if (!pod || delay === undefined) {
      this.#evictions.delete(key);
      return undefined;
    }
    const { uid } = pod.metadata;
    const scheduled = this.#evictions.get(key);
    const at = delay > 0 && scheduled?.uid === uid ? scheduled.at : now + delay;
    this.#evictions.set(key, { uid, at });
    if (now < at) return { requeueAfterMs: at - now };
    this.#evict(pod);
    return undefined;
  }

  #delayOf({ metadata, spec }: Stored<Pod>): number | undefined {
    if (metadata.deletionTimestamp || !spec?.nodeName) return undefined;
    const node = this.#parts.nodes.get('', spec.nodeName);
    return evictionDelayMs(spec.tolerations, node?.spec?.taints, this.#parts.tolerates);
  }

  #evict({ metadata }: Stored<Pod>): void {
    const { namespace = '', name, uid } = metadata;
    try {
      this.#parts.client.delete('pods', namespace, name, { preconditions: { uid } });
    } catch (error) {
      if (!(error instanceof ApiError && error.code === 404)) throw error;
    }
  }
}
