import {
  type ApiError,
  type Client,
  type Clock,
  type Controller,
  comparePodWorth,
  controllerOf,
  type EventRecorder,
  type Expectations,
  followPods,
  type Informer,
  isPodReady,
  keyOf,
  matchesLabelSelector,
  NotImplemented,
  type Pod,
  type PodClaim,
  PodControl,
  type ReplicaSet,
  type Stored,
  type SyncResult,
  splitKey,
  type WorkQueue,
} from 'course/kit';

// Provided: helpers that `PodControl` uses. You don't need them here.
export { replicaSetOf, replicaSetStatus as statusOf, type Started, slowStart } from 'course/kit';

/** The controller's dependencies. */
export interface ReplicaSetDependencies {
  readonly client: Client;
  readonly replicaSets: Informer<ReplicaSet>;
  readonly pods: Informer<Pod>;
  readonly queue: WorkQueue;
  readonly expectations: Expectations;
  readonly clock: Clock;
  readonly events: EventRecorder;
  /** The maximum number of Pods to create or delete in one sync. The real controller uses 500. */
  readonly burstReplicas: number;
}

/**
 * Whether a Pod counts as a replica. One that has finished or is being deleted doesn't.
 *
 * Upstream: kubernetes v1.32, pkg/controller/controller_utils.go, IsPodActive.
 */
export function isActive(pod: Pod): boolean {
  // TODO step 1, Active Pods (rule 1).
  throw new NotImplemented('step 1: isActive');
}

/**
 * What the ReplicaSet does with a Pod in its namespace: `count` it as its own, `adopt` it, `release` it, or `leave` it alone.
 *
 * Upstream: kubernetes v1.32, pkg/controller/controller_ref_manager.go, ClaimObject.
 */
function claimOf(replicaSet: Stored<ReplicaSet>, pod: Stored<Pod>): PodClaim {
  // TODO step 2, Claiming (rules 2 to 4).
  throw new NotImplemented('step 2: claimOf');
}

/**
 * Returns the first `count` Pods in deletion order, or all of them if there are fewer. `related` holds the Pods that
 * count toward how crowded a node is. `now` is in milliseconds.
 *
 * Upstream: kubernetes v1.32, pkg/controller/controller_utils.go, ActivePodsWithRanks.Less;
 * pkg/controller/replicaset/replica_set.go, getPodsToDelete.
 */
export function podsToDelete<T extends Pod>(
  pods: readonly T[],
  related: readonly Pod[],
  count: number,
  now: number,
): T[] {
  // TODO step 5, Deletion order (rules 11 and 12).
  throw new NotImplemented('step 5: podsToDelete');
}

/**
 * Keeps each ReplicaSet at its desired number of Pods.
 *
 * Upstream: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, syncReplicaSet and manageReplicas.
 */
export class ReplicaSetController implements Controller {
  readonly #given: ReplicaSetDependencies;
  /** Provided: sends requests to the apiserver, but makes no decisions. */
  readonly #control: PodControl;

  /** Provided: subscribes to the caches. Changes to a ReplicaSet's own Pods go to the last two methods below. */
  constructor(given: ReplicaSetDependencies) {
    this.#given = given;
    this.#control = new PodControl(given);
    followPods(given, {
      podCreated: (key) => this.#podCreated(key),
      podDeleted: (key, podKey) => this.#podDeleted(key, podKey),
    });
  }

  /** Provided, except for one check: moves the ReplicaSet with this key (`default/web`) toward its desired state. */
  sync(key: string): SyncResult {
    const { replicaSets, expectations } = this.#given;
    const { namespace, name } = splitKey(key);
    const replicaSet = replicaSets.get(namespace, name);
    if (!replicaSet) {
      expectations.forget(key);
      return undefined;
    }
    // TODO step 4, Expectations (rule 8): check whether it's safe to create or delete Pods now.
    const mayAct = true;
    const pods = this.#control.claim(replicaSet, claimOf);
    // If the ReplicaSet is being deleted, leave its Pods to the garbage collector.
    const isDue = mayAct && !replicaSet.metadata.deletionTimestamp;
    const failure = isDue ? this.#adjust(key, replicaSet, pods) : undefined;
    return this.#control.report(replicaSet, pods, failure);
  }

  /** Creates missing Pods or deletes surplus ones. `pods` holds the Pods that count. Returns the error, if any. */
  #adjust(
    key: string,
    replicaSet: Stored<ReplicaSet>,
    pods: readonly Stored<Pod>[],
  ): ApiError | undefined {
    // TODO step 3, Creating (rules 5 to 7): create the missing Pods.
    // TODO step 4, Expectations (rules 9 and 10): keep track of the Pods you've requested.
    // TODO step 6, Deleting (rules 13 and 14): delete the surplus Pods, and keep track of those too.
    return undefined;
  }

  /** Called when a new Pod of the ReplicaSet with this key appears in the cache. */
  #podCreated(key: string): void {
    // TODO step 7, Event handlers (rule 15).
    throw new NotImplemented('step 7: #podCreated');
  }

  /** Called when the cache shows that a Pod of the ReplicaSet with this key is terminating or gone. */
  #podDeleted(key: string, podKey: string): void {
    // TODO step 7, Event handlers (rule 16).
    throw new NotImplemented('step 7: #podDeleted');
  }
}
