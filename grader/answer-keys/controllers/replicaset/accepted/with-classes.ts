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
 * Settled by: kubernetes v1.32, pkg/controller/controller_utils.go, IsPodActive.
 */
export function isActive(pod: Pod): boolean {
  const phase = pod.status?.phase;
  if (phase === 'Succeeded' || phase === 'Failed') {
    return false;
  }
  return !pod.metadata?.deletionTimestamp;
}

/**
 * What the ReplicaSet does with a Pod of its namespace: `count` it as its own, `adopt` it, `release` it, or `leave` it alone.
 *
 * Settled by: kubernetes v1.32, pkg/controller/controller_ref_manager.go, ClaimObject.
 */
function claimOf(replicaSet: Stored<ReplicaSet>, pod: Stored<Pod>): PodClaim {
  if (!isActive(pod)) {
    return 'leave';
  }
  const owner = controllerOf(pod);
  if (owner !== undefined && owner.uid !== replicaSet.metadata.uid) {
    return 'leave';
  }
  const matches = matchesLabelSelector(replicaSet.spec?.selector, pod.metadata.labels);
  if (owner === undefined) {
    return matches ? 'adopt' : 'leave';
  }
  return matches ? 'count' : 'release';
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
  const comparator = new DeletionComparator(related, now);
  const sorted = [...pods];
  sorted.sort((a, b) => comparator.compare(a, b));
  const chosen: T[] = [];
  for (let i = 0; i < count && i < sorted.length; i++) {
    chosen.push(sorted[i]!);
  }
  return chosen;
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
    const gap = new ReplicaGap(
      replicaSet.spec?.replicas ?? 1,
      pods.length,
      this.#given.burstReplicas,
    );
    if (gap.toCreate > 0) {
      return this.#scaleUp(key, replicaSet, gap.toCreate);
    }
    if (gap.toDelete > 0) {
      return this.#scaleDown(key, replicaSet, pods, gap.toDelete);
    }
    return undefined;
  }

  #scaleUp(key: string, replicaSet: Stored<ReplicaSet>, count: number): ApiError | undefined {
    const expectations = this.#given.expectations;
    expectations.expectCreations(key, count);
    const outcome = this.#control.create(replicaSet, count);
    for (let i = outcome.created; i < count; i++) {
      expectations.creationObserved(key);
    }
    return outcome.error;
  }

  #scaleDown(
    key: string,
    replicaSet: Stored<ReplicaSet>,
    pods: readonly Stored<Pod>[],
    count: number,
  ): ApiError | undefined {
    const expectations = this.#given.expectations;
    const doomed = podsToDelete(
      pods,
      this.#control.related(replicaSet),
      count,
      this.#given.clock.now(),
    );
    const podKeys: string[] = [];
    for (const pod of doomed) {
      podKeys.push(keyOf(pod));
    }
    expectations.expectDeletions(key, podKeys);
    const outcome = this.#control.delete(structuredClone(replicaSet), structuredClone(doomed));
    for (const pod of outcome.refused) {
      expectations.deletionObserved(key, keyOf(pod));
    }
    return outcome.error;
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

class ReplicaGap {
  readonly #missing: number;
  readonly #burst: number;

  constructor(wanted: number, actual: number, burst: number) {
    this.#missing = wanted - actual;
    this.#burst = burst;
  }

  get toCreate(): number {
    return Math.min(Math.max(this.#missing, 0), this.#burst);
  }

  get toDelete(): number {
    return Math.min(Math.max(-this.#missing, 0), this.#burst);
  }
}

class DeletionComparator {
  readonly #others: Pod[] = [];
  readonly #now: number;

  constructor(related: readonly Pod[], now: number) {
    for (const pod of related) {
      if (isActive(pod)) {
        this.#others.push(pod);
      }
    }
    this.#now = now;
  }

  compare(a: Pod, b: Pod): number {
    const byNode = Number(Boolean(a.spec?.nodeName)) - Number(Boolean(b.spec?.nodeName));
    if (byNode !== 0) {
      return byNode;
    }
    const byPhase = DeletionComparator.phaseRank(a) - DeletionComparator.phaseRank(b);
    if (byPhase !== 0) {
      return byPhase;
    }
    const byReadiness = Number(isPodReady(a)) - Number(isPodReady(b));
    if (byReadiness !== 0) {
      return byReadiness;
    }
    return comparePodWorth(a, b, this.#others, this.#now);
  }

  private static phaseRank(pod: Pod): number {
    switch (pod.status?.phase) {
      case 'Running':
        return 2;
      case 'Unknown':
        return 1;
      default:
        return 0;
    }
  }
}
