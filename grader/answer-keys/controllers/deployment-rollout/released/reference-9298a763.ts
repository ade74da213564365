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
 * Settled by: kubernetes v1.32, pkg/controller/deployment/util/deployment_util.go, ResolveFenceposts, MaxUnavailable.
 */
export function fencePosts(deployment: Deployment): FencePosts {
  const { type, rollingUpdate } = deployment.spec?.strategy ?? {};
  if (type === 'Recreate') return { maxSurge: 0, maxUnavailable: 0 };
  const wanted = wantedPods(deployment);
  const maxSurge = Math.ceil(inPods(rollingUpdate?.maxSurge, wanted));
  const maxUnavailable = Math.floor(inPods(rollingUpdate?.maxUnavailable, wanted));
  // No room above, none below: nothing would ever move.
  const least = maxSurge === 0 ? 1 : 0;
  return { maxSurge, maxUnavailable: Math.min(Math.max(maxUnavailable, least), wanted) };
}

function inPods(value: number | string = '25%', wanted: number): number {
  return typeof value === 'number' ? value : (Number.parseInt(value, 10) * wanted) / 100;
}

/**
 * The size that the new ReplicaSet should have now. `newSet` is undefined if it does not exist yet.
 *
 * Settled by: kubernetes v1.32, pkg/controller/deployment/rolling.go, reconcileNewReplicaSet.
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
 * The sizes that the old ReplicaSets should have now, so that enough Pods stay available.
 *
 * Settled by: kubernetes v1.32, pkg/controller/deployment/rolling.go, reconcileOldReplicaSets.
 */
export function oldReplicaSetSizes(
  deployment: Deployment,
  newSet: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): Sizes {
  const minAvailable = wantedPods(deployment) - fencePosts(deployment).maxUnavailable;
  // An old Pod can go only for a new one that serves already.
  const budget = sumOf(oldSets, sizeOf) + availablePods(newSet) - minAvailable;
  if (budget <= 0) return {};
  const byTurn = oldSets.toSorted(byAge);
  const useless = (set: ReplicaSet) => Math.max(0, sizeOf(set) - availablePods(set));
  const cleaned = takeAway(byTurn, budget, sizeOf, useless);
  const rest = (set: ReplicaSet) => cleaned[replicaSetName(set)]!;
  const spare = sumOf([newSet, ...oldSets], availablePods) - minAvailable;
  return takeAway(byTurn, spare, rest, rest);
}

/** Takes up to `count` Pods away, ReplicaSet by ReplicaSet, from each at most as many as `most` says. */
function takeAway(
  sets: readonly ReplicaSet[],
  count: number,
  size: (set: ReplicaSet) => number,
  most: (set: ReplicaSet) => number,
): Sizes {
  const sizes: Sizes = {};
  let left = Math.max(0, count);
  for (const set of sets) {
    const taken = Math.min(left, most(set));
    sizes[replicaSetName(set)] = size(set) - taken;
    left -= taken;
  }
  return sizes;
}

/**
 * Takes each Deployment one step on, by the sizes of its ReplicaSets. It never touches a Pod.
 *
 * Settled by: kubernetes v1.32, pkg/controller/deployment/deployment_controller.go, syncDeployment.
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
    // Up before down: what is new has to be there before what is old may go.
    const size = newReplicaSetSize(deployment, newSet, oldSets);
    if (this.#writer.scale(deployment, [newSet], { [newSet.metadata.name]: size })) return true;
    return this.#writer.scale(deployment, oldSets, oldReplicaSetSizes(deployment, newSet, oldSets));
  }

  /** Recreate: ends the old Pods and waits for them. Says whether this sync must stop here. */
  #endOldPods(deployment: Stored<Deployment>, oldSets: readonly Stored<ReplicaSet>[]): boolean {
    const none = Object.fromEntries(oldSets.map(({ metadata }) => [metadata.name, 0]));
    if (this.#writer.scale(deployment, oldSets, none)) return true;
    if (oldSets.some(({ status }) => (status?.replicas ?? 0) > 0)) return true;
    // A ReplicaSet no longer counts a Pod that is being shut down, but this Pod still runs.
    return this.#options.pods
      .list(deployment.metadata.namespace)
      .some((pod) => !hasEnded(pod) && oldSets.some((set) => isOf(pod, set)));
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

function isOf(pod: Pod, set: Stored<ReplicaSet>): boolean {
  return controllerOf(pod)?.uid === set.metadata.uid;
}

function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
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
