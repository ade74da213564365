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
  NotImplemented,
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
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/deployment/util/deployment_util.go
 */
export function fencePosts(deployment: Deployment): FencePosts {
  // TODO step 1, Surge and unavailability (rules 1 to 3).
  throw new NotImplemented('step 1: fencePosts');
}

/**
 * Returns the size that the new ReplicaSet should have now. `newSet` is undefined if it doesn't exist yet.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/rolling.go, reconcileNewReplicaSet.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/deployment/rolling.go
 */
export function newReplicaSetSize(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): number {
  // TODO step 2, Scaling up (rules 4 and 5).
  throw new NotImplemented('step 2: newReplicaSetSize');
}

/**
 * Returns the sizes that the old ReplicaSets should have now, keeping enough Pods available.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/rolling.go, reconcileOldReplicaSets.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/deployment/rolling.go
 */
export function oldReplicaSetSizes(
  deployment: Deployment,
  newSet: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): Sizes {
  // TODO step 3, Scaling down (rules 6 to 8).
  throw new NotImplemented('step 3: oldReplicaSetSizes');
}

/**
 * Advances each Deployment one step at a time by scaling its ReplicaSets. It never touches Pods directly.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/deployment_controller.go, syncDeployment.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/deployment/deployment_controller.go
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
    // TODO step 4, Rolling update (rules 9 to 12).
    throw new NotImplemented('step 4: #roll');
  }

  /** Recreate: stops the old Pods and waits for them. Returns whether this sync must stop here. */
  #endOldPods(deployment: Stored<Deployment>, oldSets: readonly Stored<ReplicaSet>[]): boolean {
    // TODO step 5, Recreate (rules 13 to 15).
    throw new NotImplemented('step 5: #endOldPods');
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
