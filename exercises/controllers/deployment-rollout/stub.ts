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

/** Sizes (`spec.replicas`) by the names of ReplicaSets. One that keeps its size can be left out. */
export type Sizes = Record<string, number>;

/** How far a rolling update may go above and below the wanted number of Pods. Both in Pods, 0 or more. */
export interface FencePosts {
  readonly maxSurge: number;
  readonly maxUnavailable: number;
}

/** What the controller works with. */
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
 * The two numbers that bound every step, from `spec.strategy`.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/util/deployment_util.go, ResolveFenceposts, MaxUnavailable.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/deployment/util/deployment_util.go
 */
export function fencePosts(deployment: Deployment): FencePosts {
  // TODO step 1, Fence posts (rules 1 to 3).
  throw new NotImplemented('step 1: fencePosts');
}

/**
 * The size that the new ReplicaSet should have now. `newSet` is undefined if it does not exist yet.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/rolling.go, reconcileNewReplicaSet.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/deployment/rolling.go
 */
export function newReplicaSetSize(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): number {
  // TODO step 2, The new one grows (rules 4 and 5).
  throw new NotImplemented('step 2: newReplicaSetSize');
}

/**
 * The sizes that the old ReplicaSets should have now, so that enough Pods stay available.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/rolling.go, reconcileOldReplicaSets.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/deployment/rolling.go
 */
export function oldReplicaSetSizes(
  deployment: Deployment,
  newSet: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): Sizes {
  // TODO step 3, The old ones shrink (rules 6 to 8).
  throw new NotImplemented('step 3: oldReplicaSetSizes');
}

/**
 * Takes each Deployment one step on, by the sizes of its ReplicaSets. It never touches a Pod.
 *
 * Upstream: kubernetes v1.32, pkg/controller/deployment/deployment_controller.go, syncDeployment.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/deployment/deployment_controller.go
 */
export class DeploymentController implements Controller {
  readonly #options: DeploymentControllerOptions;
  readonly #writer: ReplicaSetWriter;

  /** Given. */
  constructor(options: DeploymentControllerOptions) {
    this.#options = options;
    const maxSurgeOf = (deployment: Deployment) => fencePosts(deployment).maxSurge;
    this.#writer = new ReplicaSetWriter({ ...options, maxSurgeOf });
    wakeDeployments(options);
  }

  /** One step of a rolling update. Says whether it has written a size. */
  #roll(
    deployment: Stored<Deployment>,
    newSet: Stored<ReplicaSet>,
    oldSets: readonly Stored<ReplicaSet>[],
  ): boolean {
    // TODO step 4, Rolling (rules 9 to 12).
    throw new NotImplemented('step 4: #roll');
  }

  /** Recreate: ends the old Pods and waits for them. Says whether this sync must stop here. */
  #endOldPods(deployment: Stored<Deployment>, oldSets: readonly Stored<ReplicaSet>[]): boolean {
    // TODO step 5, Recreate (rules 13 to 15).
    throw new NotImplemented('step 5: #endOldPods');
  }

  /** Given. Reads, takes one step and writes the status. Says when to look again while a deadline runs. */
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

  /** Given. The first of these steps that changes anything. Gives the new ReplicaSet if the step was to create it. */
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

// Given: the other decisions of the controller.

export { findNewReplicaSet, nextRevision, setsToDelete };

/** The sizes after the Deployment's replicas were changed, perhaps in the middle of a rollout. */
export function resizedSizes(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): Sizes {
  return shareReplicas(deployment, newSet, oldSets, fencePosts(deployment).maxSurge);
}

/** The status that the Deployment should have. `now` in milliseconds; `created` says that `newSet` was created just now. */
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
