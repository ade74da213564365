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

const PHASE_RANK = new Map([
  ['Unknown', 1],
  ['Running', 2],
]);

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
 * Settled by: kubernetes v1.32, pkg/controller/controller_utils.go, IsPodActive.
 */
export function isActive(pod: Pod): boolean {
  const phase = pod.status?.phase ?? null;
  return phase !== 'Succeeded' && phase !== 'Failed' && pod.metadata?.deletionTimestamp == null;
}

/**
 * What the ReplicaSet does with a Pod of its namespace: `count` it as its own, `adopt` it, `release` it, or `leave` it alone.
 *
 * Settled by: kubernetes v1.32, pkg/controller/controller_ref_manager.go, ClaimObject.
 */
function claimOf(replicaSet: Stored<ReplicaSet>, pod: Stored<Pod>): PodClaim {
  const owner = controllerOf(pod) ?? null;
  if (!isActive(pod) || (owner && owner.uid !== replicaSet.metadata.uid)) return 'leave';
  const match = matchesLabelSelector(replicaSet.spec?.selector, pod.metadata.labels);
  if (owner) return match ? 'count' : 'release';
  return match ? 'adopt' : 'leave';
}

/**
 * The `count` Pods to delete, the first to go first; all of them when there are not more. `related` are the Pods that
 * share their nodes' load with these, `now` is in milliseconds.
 *
 * Settled by: kubernetes v1.32, pkg/controller/controller_utils.go, ActivePodsWithRanks.Less;
 * pkg/controller/replicaset/replica_set.go, getPodsToDelete.
 */
export function podsToDelete<T extends Pod>(
  pods: readonly T[],
  related: readonly Pod[],
  count: number,
  now: number,
): T[] {
  const others = related.filter(isActive);
  const ranks: ((p: Pod) => number)[] = [
    (p) => +!!p.spec?.nodeName,
    (p) => PHASE_RANK.get(p.status?.phase ?? '') ?? 0,
    (p) => +isPodReady(p),
  ];
  const sorted = pods.toSorted((a, b) => {
    for (const rank of ranks) {
      const d = rank(a) - rank(b);
      if (d) return d;
    }
    return comparePodWorth(a, b, others, now);
  });
  return sorted.slice(0, count);
}

/**
 * Keeps as many Pods of each ReplicaSet as it asks for.
 *
 * Settled by: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, syncReplicaSet and manageReplicas.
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
    const { expectations, burstReplicas, clock } = this.#given;
    const diff = (replicaSet.spec?.replicas ?? 1) - pods.length;
    if (!diff) return;
    const n = Math.min(Math.abs(diff), burstReplicas);
    console.log('adjust', key, diff);
    if (diff > 0) {
      expectations.expectCreations(key, n);
      const { created, error } = this.#control.create(replicaSet, n);
      for (let i = created; i < n; i++) expectations.creationObserved(key);
      return error;
    }
    const doomed = podsToDelete(pods, this.#control.related(replicaSet), n, clock.now());
    expectations.expectDeletions(key, doomed.map(keyOf));
    const { refused, error } = this.#control.delete(replicaSet, doomed);
    for (const p of refused) expectations.deletionObserved(key, keyOf(p));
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
