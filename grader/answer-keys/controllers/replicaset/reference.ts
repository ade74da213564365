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
  const hasEnded = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
  return !hasEnded && !pod.metadata?.deletionTimestamp;
}

/**
 * What the ReplicaSet does with a Pod in its namespace: `count` it as its own, `adopt` it, `release` it, or `leave` it alone.
 *
 * Upstream: kubernetes v1.32, pkg/controller/controller_ref_manager.go, ClaimObject.
 */
function claimOf(replicaSet: Stored<ReplicaSet>, pod: Stored<Pod>): PodClaim {
  const owner = controllerOf(pod);
  const isSelected = matchesLabelSelector(replicaSet.spec?.selector, pod.metadata.labels);
  if (!isActive(pod)) return 'leave';
  if (!owner) return isSelected ? 'adopt' : 'leave';
  // Compare uids, because a ReplicaSet that was deleted and recreated has the same name.
  if (owner.uid !== replicaSet.metadata.uid) return 'leave';
  return isSelected ? 'count' : 'release';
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
  const others = related.filter(isActive);
  // Each criterion only breaks ties in the ones before it.
  const first = (a: T, b: T) =>
    Number(hasNode(a)) - Number(hasNode(b)) ||
    phaseRank(a) - phaseRank(b) ||
    Number(isPodReady(a)) - Number(isPodReady(b)) ||
    comparePodWorth(a, b, others, now);
  return pods.toSorted(first).slice(0, count);
}

function hasNode({ spec }: Pod): boolean {
  return Boolean(spec?.nodeName);
}

/** `Pending`, or no phase, ranks 0. */
function phaseRank({ status }: Pod): number {
  if (status?.phase === 'Running') return 2;
  return status?.phase === 'Unknown' ? 1 : 0;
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
    // Check before listing the Pods. One that arrived in between would count as observed but be missing from the list.
    const mayAct = expectations.satisfied(key);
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
    const { burstReplicas } = this.#given;
    const missing = (replicaSet.spec?.replicas ?? 1) - pods.length;
    if (missing > 0) return this.#create(key, replicaSet, Math.min(missing, burstReplicas));
    if (missing < 0) return this.#delete(key, replicaSet, pods, Math.min(-missing, burstReplicas));
    return undefined;
  }

  #create(key: string, replicaSet: Stored<ReplicaSet>, count: number): ApiError | undefined {
    const { expectations } = this.#given;
    expectations.expectCreations(key, count);
    const { created, error } = this.#control.create(replicaSet, count);
    // Pods that weren't created will never be observed.
    for (let i = created; i < count; i++) expectations.creationObserved(key);
    return error;
  }

  #delete(
    key: string,
    replicaSet: Stored<ReplicaSet>,
    pods: readonly Stored<Pod>[],
    count: number,
  ): ApiError | undefined {
    const { expectations, clock } = this.#given;
    const victims = podsToDelete(pods, this.#control.related(replicaSet), count, clock.now());
    expectations.expectDeletions(key, victims.map(keyOf));
    const { refused, error } = this.#control.delete(replicaSet, victims);
    for (const pod of refused) expectations.deletionObserved(key, keyOf(pod));
    return error;
  }

  /** Called when a new Pod of the ReplicaSet with this key appears in the cache. */
  #podCreated(key: string): void {
    this.#given.expectations.creationObserved(key);
    this.#given.queue.add(key);
  }

  /** Called when the cache shows that a Pod of the ReplicaSet with this key is terminating or gone. */
  #podDeleted(key: string, podKey: string): void {
    this.#given.expectations.deletionObserved(key, podKey);
    this.#given.queue.add(key);
  }
}
