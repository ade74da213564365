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

// Given: `PodControl` works with these parts of a ReplicaSet's controller. You do not need them here.
export { replicaSetOf, replicaSetStatus as statusOf, type Started, slowStart } from 'course/kit';

/** What the controller is given. */
export interface ReplicaSetDependencies {
  readonly client: Client;
  readonly replicaSets: Informer<ReplicaSet>;
  readonly pods: Informer<Pod>;
  readonly queue: WorkQueue;
  readonly expectations: Expectations;
  readonly clock: Clock;
  readonly events: EventRecorder;
  /** At most so many Pods are created, or deleted, in one sync. The real one is given 500. */
  readonly burstReplicas: number;
}

/**
 * Whether a Pod counts at all: one that has ended or is being deleted does not.
 *
 * Upstream: kubernetes v1.32, pkg/controller/controller_utils.go, IsPodActive.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/controller_utils.go
 */
export function isActive(pod: Pod): boolean {
  // TODO step 1, Which Pods count (rule 1).
  throw new NotImplemented('step 1: isActive');
}

/**
 * What the ReplicaSet does with a Pod of its namespace: `count` it as its own, `adopt` it, `release` it, or `leave` it alone.
 *
 * Upstream: kubernetes v1.32, pkg/controller/controller_ref_manager.go, ClaimObject.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/controller_ref_manager.go
 */
function claimOf(replicaSet: Stored<ReplicaSet>, pod: Stored<Pod>): PodClaim {
  // TODO step 2, Claiming (rules 2 to 4).
  throw new NotImplemented('step 2: claimOf');
}

/**
 * The `count` Pods to delete, the first to go first; all of them when there are not more. `related` are the Pods that
 * share their nodes' load with these, `now` is in milliseconds.
 *
 * Upstream: kubernetes v1.32, pkg/controller/controller_utils.go, ActivePodsWithRanks.Less;
 * pkg/controller/replicaset/replica_set.go, getPodsToDelete.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/controller_utils.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/replicaset/replica_set.go
 */
export function podsToDelete<T extends Pod>(
  pods: readonly T[],
  related: readonly Pod[],
  count: number,
  now: number,
): T[] {
  // TODO step 5, Who goes first (rules 11 and 12).
  throw new NotImplemented('step 5: podsToDelete');
}

/**
 * Keeps as many Pods of each ReplicaSet as it asks for.
 *
 * Upstream: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, syncReplicaSet and manageReplicas.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/replicaset/replica_set.go
 */
export class ReplicaSetController implements Controller {
  readonly #given: ReplicaSetDependencies;
  /** Given: sends the requests to the apiserver, and decides nothing. */
  readonly #control: PodControl;

  /** Given: hears of all changes in the caches. Those of a ReplicaSet's own Pods go to the last two methods below. */
  constructor(given: ReplicaSetDependencies) {
    this.#given = given;
    this.#control = new PodControl(given);
    followPods(given, {
      podCreated: (key) => this.#podCreated(key),
      podDeleted: (key, podKey) => this.#podDeleted(key, podKey),
    });
  }

  /** Given, but for one question: brings the ReplicaSet with this key (`default/web`) closer to what it asks for. */
  sync(key: string): SyncResult {
    const { replicaSets, expectations } = this.#given;
    const { namespace, name } = splitKey(key);
    const replicaSet = replicaSets.get(namespace, name);
    if (!replicaSet) {
      expectations.forget(key);
      return undefined;
    }
    // TODO step 4, Creating once (rule 8): ask here if Pods can be created or deleted now.
    const mayAct = true;
    const pods = this.#control.claim(replicaSet, claimOf);
    // The Pods of a ReplicaSet that is being deleted are the garbage collector's business.
    const isDue = mayAct && !replicaSet.metadata.deletionTimestamp;
    const failure = isDue ? this.#adjust(key, replicaSet, pods) : undefined;
    return this.#control.report(replicaSet, pods, failure);
  }

  /** Creates the Pods that are missing, or deletes those that are too many. `pods` are those that count. Gives the error, if there was one. */
  #adjust(
    key: string,
    replicaSet: Stored<ReplicaSet>,
    pods: readonly Stored<Pod>[],
  ): ApiError | undefined {
    // TODO step 3, Creating (rules 5 to 7): create the missing Pods.
    // TODO step 4, Creating once (rules 9 and 10): remember what you have ordered.
    // TODO step 6, Deleting (rules 13 and 14): delete the surplus, and remember that, too.
    return undefined;
  }

  /** The cache shows a new Pod of the ReplicaSet with this key. */
  #podCreated(key: string): void {
    // TODO step 7, Waking up (rule 15).
    throw new NotImplemented('step 7: #podCreated');
  }

  /** The cache shows that a Pod of the ReplicaSet with this key is being deleted, or is gone. */
  #podDeleted(key: string, podKey: string): void {
    // TODO step 7, Waking up (rule 16).
    throw new NotImplemented('step 7: #podDeleted');
  }
}
