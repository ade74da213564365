import {
  availablePods,
  byAge,
  type Client,
  type Clock,
  type Controller,
  controllerOf,
  type Deployment,
  type DeploymentStatus,
  deepEqual,
  type EventRecorder,
  findNewReplicaSet,
  type Informer,
  isComplete,
  nextLook,
  nextRevision,
  type Pod,
  type ReplicaSet,
  ReplicaSetWriter,
  replicaSetName,
  revisionOf,
  rolloutStatus,
  type Stored,
  type SyncResult,
  setsToDelete,
  shareReplicas,
  sizeOf,
  splitKey,
  sumOf,
  type WorkQueue,
  wakeDeployments,
  wantedPods,
  wasResized,
} from 'course/kit';

/** Sizes (`spec.replicas`), keyed by ReplicaSet name. You can omit a ReplicaSet whose size doesn't change. */
export type Sizes = Record<string, number>;

/** How far a rolling update may go above and below the desired count. Both are numbers of Pods, 0 or more. */
export interface FencePosts {
  readonly maxSurge: number;
  readonly maxUnavailable: number;
}

/** The controller's dependencies. */
export interface DeploymentControllerOptions {
  readonly client: Client;
  readonly deployments: Informer<Deployment>;
  readonly replicaSets: Informer<ReplicaSet>;
  readonly pods: Informer<Pod>;
  readonly queue: WorkQueue;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

/**
 * Returns the two limits that constrain every step, based on `spec.strategy`.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/util/deployment_util.go, ResolveFenceposts, MaxUnavailable.
 */
export function fencePosts(deployment: Deployment): FencePosts {
  const { type, rollingUpdate } = deployment.spec?.strategy ?? {};
  if (type === 'Recreate') return { maxSurge: 0, maxUnavailable: 0 };
  const wanted = wantedPods(deployment);
  const maxSurge = Math.ceil(toCount(rollingUpdate?.maxSurge, wanted));
  const maxUnavailable = Math.floor(toCount(rollingUpdate?.maxUnavailable, wanted));
  // With no room above or below, the rollout could never advance.
  const least = maxSurge === 0 ? 1 : 0;
  return { maxSurge, maxUnavailable: Math.min(Math.max(maxUnavailable, least), wanted) };
}

function toCount(value: number | string = '25%', wanted: number): number {
  return typeof value === 'number' ? value : (Number.parseInt(value, 10) * wanted) / 100;
}

/**
 * Returns the size that the new ReplicaSet should have now. `newSet` is undefined if it doesn't exist yet.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/rolling.go, reconcileNewReplicaSet.
 */
export function newReplicaSetSize(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): number {
  const wanted = wantedPods(deployment);
  const size = newSet ? sizeOf(newSet) : 0;
  const room = wanted + fencePosts(deployment).maxSurge - size - sumOf(oldSets, sizeOf);
  return Math.min(wanted, size + Math.max(0, room));
}

/**
 * Returns the sizes that the old ReplicaSets should have now, keeping enough Pods available.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/rolling.go, reconcileOldReplicaSets.
 */
export function oldReplicaSetSizes(
  deployment: Deployment,
  newSet: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): Sizes {
  const minAvailable = wantedPods(deployment) - fencePosts(deployment).maxUnavailable;
  // Only new Pods that are already serving can make up for old ones.
  const budget = sumOf(oldSets, sizeOf) + availablePods(newSet) - minAvailable;
  if (budget <= 0) return {};
  const byCreation = oldSets.toSorted(byAge);
  const unavailable = (set: ReplicaSet) => Math.max(0, sizeOf(set) - availablePods(set));
  const cleaned = removePods(byCreation, budget, sizeOf, unavailable);
  const rest = (set: ReplicaSet) => cleaned[replicaSetName(set)]!;
  const spare = sumOf([newSet, ...oldSets], availablePods) - minAvailable;
  return removePods(byCreation, spare, rest, rest);
}

/** Removes up to `count` Pods, one ReplicaSet at a time, taking no more from each than `limit` allows. */
function removePods(
  sets: readonly ReplicaSet[],
  count: number,
  size: (set: ReplicaSet) => number,
  limit: (set: ReplicaSet) => number,
): Sizes {
  const sizes: Sizes = {};
  let left = Math.max(0, count);
  for (const set of sets) {
    const taken = Math.min(left, limit(set));
    sizes[replicaSetName(set)] = size(set) - taken;
    left -= taken;
  }
  return sizes;
}

/**
 * Advances each Deployment one step at a time by scaling its ReplicaSets. It never touches Pods directly.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/deployment_controller.go, syncDeployment.
 */
export class DeploymentController implements Controller {
  readonly #options: DeploymentControllerOptions;
  readonly #writer: ReplicaSetWriter;

  /** Provided. */
  constructor(options: DeploymentControllerOptions) {
    this.#options = options;
    const maxSurgeOf = (deployment: Deployment) => fencePosts(deployment).maxSurge;
    this.#writer = new ReplicaSetWriter({ ...options, maxSurgeOf });
    wakeDeployments(options);
  }

  /** Takes one step of a rolling update. Returns whether it changed a size. */
  #roll(
    deployment: Stored<Deployment>,
    newSet: Stored<ReplicaSet>,
    oldSets: readonly Stored<ReplicaSet>[],
  ): boolean {
    // Scale up before scaling down, so that new Pods exist before old ones are removed.
    const size = newReplicaSetSize(deployment, newSet, oldSets);
    if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;
    return this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));
  }

  /** Recreate: stops the old Pods and waits for them. Returns whether this sync must stop here. */
  #endOldPods(deployment: Stored<Deployment>, oldSets: readonly Stored<ReplicaSet>[]): boolean {
    const none = Object.fromEntries(oldSets.map(({ metadata }) => [metadata.name, 0]));
    if (this.#writer.scale(deployment, oldSets, none)) return true;
    if (oldSets.some(({ status }) => (status?.replicas ?? 0) > 0)) return true;
    // A ReplicaSet stops counting a terminating Pod, even though it's still running.
    return this.#options.pods
      .list(deployment.metadata.namespace)
      .some((pod) => !hasEnded(pod) && oldSets.some((set) => isOf(pod, set)));
  }

  /** Provided. Reads the cache, takes one step and writes the status. While a deadline is pending, returns when to sync again. */
  sync(key: string): SyncResult {
    const { client, deployments, replicaSets, clock } = this.#options;
    const { namespace, name } = splitKey(key);
    const deployment = deployments.get(namespace, name);
    if (!deployment) return undefined;
    const sets = replicaSets
      .list(namespace)
      .filter((set) => controllerOf(set)?.uid === deployment.metadata.uid);
    const newSet = findNewReplicaSet(deployment, sets);
    const oldSets = sets.filter((set) => set !== newSet);
    const created = this.#takeStep(deployment, newSet, oldSets);
    const now = clock.now();
    const status = deploymentStatus(deployment, newSet ?? created, oldSets, now, !!created);
    if (!deepEqual(status, deployment.status))
      client.updateStatus('deployments', { ...deployment, status });
    return nextLook(deployment, status, now);
  }

  /** Provided. Takes the first of these steps that changes anything. Returns the new ReplicaSet if it was just created. */
  #takeStep(
    deployment: Stored<Deployment>,
    newSet: Stored<ReplicaSet> | undefined,
    oldSets: readonly Stored<ReplicaSet>[],
  ): ReplicaSet | undefined {
    const { metadata, spec } = deployment;
    if (metadata.deletionTimestamp) return undefined;
    const sets = newSet ? [newSet, ...oldSets] : oldSets;
    if (spec?.paused || wasResized(deployment, sets)) {
      this.#writer.resize(deployment, sets, resizedSizes(deployment, newSet, oldSets));
      return undefined;
    }
    if (spec?.strategy?.type === 'Recreate' && this.#endOldPods(deployment, oldSets))
      return undefined;
    const revision = nextRevision(newSet, oldSets);
    if (!newSet) {
      const size = newReplicaSetSize(deployment, undefined, oldSets);
      return this.#writer.create(deployment, size, revision);
    }
    if (revisionOf(newSet) !== revision) this.#writer.setRevision(newSet, revision);
    else if (!this.#roll(deployment, newSet, oldSets) && isComplete(deployment, newSet, oldSets))
      this.#writer.delete(deployment, setsToDelete(deployment, oldSets));
    return undefined;
  }
}

function isOf(pod: Pod, set: Stored<ReplicaSet>): boolean {
  return controllerOf(pod)?.uid === set.metadata.uid;
}

function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

// Provided: the controller's other decisions.

export { findNewReplicaSet, nextRevision, setsToDelete };

/** Returns the sizes after the Deployment was scaled, possibly in the middle of a rollout. */
export function resizedSizes(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): Sizes {
  return shareReplicas(deployment, newSet, oldSets, fencePosts(deployment).maxSurge);
}

/** Returns the status that the Deployment should have. `now` is in milliseconds. `created` means that `newSet` was just created. */
export function deploymentStatus(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
  now: number,
  created = false,
): DeploymentStatus {
  const { maxUnavailable } = fencePosts(deployment);
  return rolloutStatus(deployment, newSet, oldSets, { maxUnavailable, now, created });
}
