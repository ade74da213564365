import {
  ApiError,
  type Client,
  type Clock,
  comparePodWorth,
  deepEqual,
  type EventRecorder,
  isPodReady,
  type Pod,
  type ReplicaSet,
  type ReplicationController,
  replicaSetStatus,
  type Stored,
  type SyncResult,
  splitKey,
} from 'course/kit';
import { buildPod, claimObjects, findObject, isActive, listOwnedPods } from '#small-cluster';

/** What the manager works with. */
export interface ReplicationParts {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

/**
 * Keeps so many Pods as a ReplicationController wants. These came before ReplicaSets, and few people still make them, so it reads
 * the Pods from the apiserver and needs no memory of what it has ordered.
 * Upstream: kubernetes pkg/controller/replication, which is the controller of ReplicaSets with other names.
 */
export class ReplicationManager {
  readonly #parts: ReplicationParts;

  constructor(parts: ReplicationParts) {
    this.#parts = parts;
  }

  sync(key: string): SyncResult {
    const { namespace, name } = splitKey(key);
    const owner = findObject(this.#parts.client, 'replicationcontrollers', namespace, name);
    if (!owner?.spec) return undefined;
    const pods = this.#claim(owner);
    const failure = owner.metadata.deletionTimestamp ? undefined : this.#adjust(owner, pods);
    return this.#report(owner, pods, failure);
  }

  /** Its active Pods. It adopts those that fit and have no owner, and lets go of those that fit no more. */
  #claim(owner: Stored<ReplicationController>): Stored<Pod>[] {
    const { client } = this.#parts;
    claimObjects(
      client,
      'pods',
      owner,
      client.list('pods', owner.metadata.namespace).items.filter(isActive),
    );
    return listOwnedPods(client, owner).filter(isActive);
  }

  #adjust(
    owner: Stored<ReplicationController>,
    pods: readonly Stored<Pod>[],
  ): ApiError | undefined {
    const { client, clock, events } = this.#parts;
    const { replicas = 1, template } = owner.spec!;
    try {
      for (let count = pods.length; count < replicas; count++) {
        const made = buildPod(owner, template!, { generateName: `${owner.metadata.name}-` });
        const { name } = client.create('pods', made).metadata;
        events.event(owner, 'Normal', 'SuccessfulCreate', `Created pod: ${name}`);
      }
      const ready = (pod: Pod) => Number(isPodReady(pod));
      const leastFirst = pods.toSorted(
        (a, b) => ready(a) - ready(b) || comparePodWorth(a, b, pods, clock.now()),
      );
      for (const { metadata } of leastFirst.slice(0, Math.max(0, pods.length - replicas))) {
        client.delete('pods', metadata.namespace ?? '', metadata.name);
        events.event(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${metadata.name}`);
      }
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      events.event(owner, 'Warning', 'FailedCreate', `Error creating: ${error.message}`);
      return error;
    }
    return undefined;
  }

  /** Writes the status if it says anything new. Then it throws the failure, so that it is tried again later and later. */
  #report(
    owner: Stored<ReplicationController>,
    pods: readonly Stored<Pod>[],
    failure: ApiError | undefined,
  ): SyncResult {
    const { client, clock } = this.#parts;
    const { selector: matchLabels, ...spec } = owner.spec!;
    const asSet = { ...owner, spec: { ...spec, selector: { matchLabels } } } as ReplicaSet;
    const status = replicaSetStatus(asSet, pods, clock.now(), failure?.message);
    if (!deepEqual(status, owner.status))
      client.updateStatus('replicationcontrollers', { ...owner, status });
    if (failure) throw failure;
    if (status.availableReplicas === status.readyReplicas) return undefined;
    return { requeueAfterMs: ((spec.minReadySeconds ?? 0) + 1) * 1000 };
  }
}
