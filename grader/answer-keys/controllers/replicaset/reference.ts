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
 */
export function isActive(pod: Pod): boolean {
  const hasEnded = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
  return !hasEnded && !pod.metadata?.deletionTimestamp;
}

/**
 * What the ReplicaSet does with a Pod of its namespace: `count` it as its own, `adopt` it, `release` it, or `leave` it alone.
 *
 * Upstream: kubernetes v1.32, pkg/controller/controller_ref_manager.go, ClaimObject.
 */
function claimOf(replicaSet: Stored<ReplicaSet>, pod: Stored<Pod>): PodClaim {
  const owner = controllerOf(pod);
  const isSelected = matchesLabelSelector(replicaSet.spec?.selector, pod.metadata.labels);
  if (!isActive(pod)) return 'leave';
  if (!owner) return isSelected ? 'adopt' : 'leave';
  // By the uid: a ReplicaSet that was deleted and made anew has the same name.
  if (owner.uid !== replicaSet.metadata.uid) return 'leave';
  return isSelected ? 'count' : 'release';
}

/**
 * The `count` Pods to delete, the first to go first; all of them when there are not more. `related` are the Pods that
 * share their nodes' load with these, `now` is in milliseconds.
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
  // Each question decides only where all before it had the same answer for both.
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

/** `Pending`, or none, is 0. */
function phaseRank({ status }: Pod): number {
  if (status?.phase === 'Running') return 2;
  return status?.phase === 'Unknown' ? 1 : 0;
}

/**
 * Keeps as many Pods of each ReplicaSet as it asks for.
 *
 * Upstream: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, syncReplicaSet and manageReplicas.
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
    // Asked before the Pods are listed: one that arrives in between is missing in the list, yet would count as seen.
    const mayAct = expectations.satisfied(key);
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
    // Nobody will ever see those that were not created.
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

  /** The cache shows a new Pod of the ReplicaSet with this key. */
  #podCreated(key: string): void {
    this.#given.expectations.creationObserved(key);
    this.#given.queue.add(key);
  }

  /** The cache shows that a Pod of the ReplicaSet with this key is being deleted, or is gone. */
  #podDeleted(key: string, podKey: string): void {
    this.#given.expectations.deletionObserved(key, podKey);
    this.#given.queue.add(key);
  }
}
