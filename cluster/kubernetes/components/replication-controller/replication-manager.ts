import {
  ApiError,
  comparePodWorth,
  deepEqual,
  isPodReady,
  type Pod,
  type ReplicaSet,
  type ReplicationController,
  replicaSetStatus,
  type Stored,
  type SyncResult,
  splitKey,
} from 'course/kit';
import { buildPod, claimObjects, findObject, isActive, listOwnedPods } from '#kubernetes-logic';
import type { ControllerContext } from '../../component.ts';

type ReplicationManagerOptions = Pick<ControllerContext, 'client' | 'clock' | 'events'>;

/**
 * Keeps the desired number of Pods running for each ReplicationController. These predate
 * ReplicaSets and are rarely used, so it reads Pods straight from the apiserver and needs no
 * expectations.
 * Upstream: kubernetes pkg/controller/replication, a thin wrapper around the ReplicaSet controller.
 */
export class ReplicationManager {
  readonly #options: ReplicationManagerOptions;

  constructor(options: ReplicationManagerOptions) {
    this.#options = options;
  }

  sync(key: string): SyncResult {
    const { namespace, name } = splitKey(key);
    const owner = findObject(this.#options.client, 'replicationcontrollers', namespace, name);
    if (!owner?.spec) return undefined;
    const pods = this.#claimPods(owner);
    const failure = owner.metadata.deletionTimestamp
      ? undefined
      : this.#manageReplicas(owner, pods);
    return this.#updateStatus(owner, pods, failure);
  }

  /** Adopts matching orphans, releases Pods that no longer match, and returns the active Pods. */
  #claimPods(owner: Stored<ReplicationController>): Stored<Pod>[] {
    const { client } = this.#options;
    claimObjects(
      client,
      'pods',
      owner,
      client.list('pods', owner.metadata.namespace).items.filter(isActive),
    );
    return listOwnedPods(client, owner).filter(isActive);
  }

  #manageReplicas(
    owner: Stored<ReplicationController>,
    pods: readonly Stored<Pod>[],
  ): ApiError | undefined {
    const { client, clock, events } = this.#options;
    const { replicas = 1, template } = owner.spec!;
    try {
      for (let count = pods.length; count < replicas; count++) {
        const newPod = buildPod(owner, template!, { generateName: `${owner.metadata.name}-` });
        const { name } = client.create('pods', newPod).metadata;
        events.event(owner, 'Normal', 'SuccessfulCreate', `Created pod: ${name}`);
      }
      const ready = (pod: Pod) => Number(isPodReady(pod));
      const deletionOrder = pods.toSorted(
        (a, b) => ready(a) - ready(b) || comparePodWorth(a, b, pods, clock.now()),
      );
      for (const { metadata } of deletionOrder.slice(0, Math.max(0, pods.length - replicas))) {
        client.delete('pods', metadata.namespace ?? '', metadata.name);
        events.event(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${metadata.name}`);
      }
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (pods.length < replicas)
        events.event(owner, 'Warning', 'FailedCreate', `Error creating: ${error.message}`);
      else events.event(owner, 'Warning', 'FailedDelete', `Error deleting: ${error.message}`);
      return error;
    }
    return undefined;
  }

  /**
   * Updates the status if it changed, then throws `failure`, if any, so that the sync is retried
   * with backoff.
   */
  #updateStatus(
    owner: Stored<ReplicationController>,
    pods: readonly Stored<Pod>[],
    failure: ApiError | undefined,
  ): SyncResult {
    const { client, clock } = this.#options;
    const { selector: matchLabels, ...spec } = owner.spec!;
    const asReplicaSet = { ...owner, spec: { ...spec, selector: { matchLabels } } } as ReplicaSet;
    const status = replicaSetStatus(asReplicaSet, pods, clock.now(), failure?.message);
    if (!deepEqual(status, owner.status))
      client.updateStatus('replicationcontrollers', { ...owner, status });
    if (failure) throw failure;
    if (status.availableReplicas === status.readyReplicas) return undefined;
    return { requeueAfterMs: ((spec.minReadySeconds ?? 0) + 1) * 1000 };
  }
}
