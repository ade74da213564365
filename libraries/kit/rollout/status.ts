import type { SyncResult } from '../controller/work-queue.ts';
import type {
  Deployment,
  DeploymentCondition,
  DeploymentStatus,
  ReplicaSet,
} from '../kubernetes.ts';
import { formatTime, parseTime } from '../time.ts';
import { withMessage } from './condition-messages.ts';
import { allSets, availablePods, sizeOf, sumOf, wantedPods } from './replica-sets.ts';

type PodCounts = Required<
  Pick<
    DeploymentStatus,
    'replicas' | 'updatedReplicas' | 'readyReplicas' | 'availableReplicas' | 'unavailableReplicas'
  >
>;

/** Counts the Pods that the ReplicaSets report. */
function countPods(newSet: ReplicaSet | undefined, oldSets: readonly ReplicaSet[]): PodCounts {
  const sets = allSets(newSet, oldSets);
  const availableReplicas = sumOf(sets, availablePods);
  return {
    replicas: sumOf(sets, ({ status }) => status?.replicas ?? 0),
    updatedReplicas: newSet?.status?.replicas ?? 0,
    readyReplicas: sumOf(sets, ({ status }) => status?.readyReplicas ?? 0),
    availableReplicas,
    unavailableReplicas: Math.max(0, sumOf(sets, sizeOf) - availableReplicas),
  };
}

/** Reports whether exactly the desired number of Pods exist, all available and in the new ReplicaSet. */
export function isComplete(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): boolean {
  return isRolledOut(deployment, countPods(newSet, oldSets));
}

function isRolledOut(deployment: Deployment, counts: PodCounts): boolean {
  const { replicas, updatedReplicas, availableReplicas } = counts;
  const wanted = wantedPods(deployment);
  return [replicas, updatedReplicas, availableReplicas].every((each) => each === wanted);
}

/** The other inputs to a Deployment's status. */
export interface StatusMoment {
  readonly maxUnavailable: number;
  /** In milliseconds. */
  readonly now: number;
  /** Whether the new ReplicaSet was just created. */
  readonly created: boolean;
}

/**
 * Computes the status that users and `kubectl rollout status` read: the ReplicaSets' Pod counts and the `Available`,
 * `Progressing` and `ReplicaFailure` conditions. The current status in `deployment` shows whether the rollout is
 * progressing and when it stalled.
 * Upstream: kubernetes v1.32, pkg/controller/deployment/progress.go, syncRolloutStatus; sync.go, calculateStatus,
 * checkPausedConditions.
 */
export function rolloutStatus(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
  { maxUnavailable, now, created }: StatusMoment,
): DeploymentStatus {
  const counts = countPods(newSet, oldSets);
  const hasMinimumAvailability =
    counts.availableReplicas >= wantedPods(deployment) - maxUnavailable;
  const availability = updateCondition(
    getCondition(deployment.status, 'Available'),
    hasMinimumAvailability
      ? { type: 'Available', status: 'True', reason: 'MinimumReplicasAvailable' }
      : { type: 'Available', status: 'False', reason: 'MinimumReplicasUnavailable' },
    now,
  );
  const initialProgress = initialProgressCondition(deployment, newSet, now, created);
  const progress = deployment.spec?.paused
    ? initialProgress
    : evaluateProgress(initialProgress, deployment, counts, now);
  const failure = findFailure(allSets(newSet, oldSets));
  return {
    ...counts,
    observedGeneration: deployment.metadata?.generation ?? 0,
    conditions: [availability, progress, failure]
      .filter((each) => each !== undefined)
      .map((each) => withMessage(each, deployment, newSet)),
  };
}

/** Returns the first ReplicaSet condition that reports a failure to create or delete Pods. */
function findFailure(sets: readonly ReplicaSet[]): DeploymentCondition | undefined {
  const failure = sets
    .flatMap(({ status }) => status?.conditions ?? [])
    .find(({ type }) => type === 'ReplicaFailure');
  return failure && { ...failure, lastUpdateTime: failure.lastTransitionTime };
}

/** Returns the Progressing condition as it is before progress is evaluated. */
function initialProgressCondition(
  { spec, status }: Deployment,
  newSet: ReplicaSet | undefined,
  now: number,
  created: boolean,
): DeploymentCondition | undefined {
  const current = getCondition(status, 'Progressing');
  const reason = current?.reason;
  const setProgressing = (status: string, reason: string) =>
    updateCondition(current, { type: 'Progressing', status, reason }, now);
  if (spec?.paused)
    return reason === 'ProgressDeadlineExceeded'
      ? current
      : setProgressing('Unknown', 'DeploymentPaused');
  if (created) return setProgressing('True', 'NewReplicaSetCreated');
  if (!current && newSet) return setProgressing('True', 'FoundNewReplicaSet');
  return reason === 'DeploymentPaused' ? setProgressing('Unknown', 'DeploymentResumed') : current;
}

function evaluateProgress(
  current: DeploymentCondition | undefined,
  deployment: Deployment,
  counts: PodCounts,
  now: number,
): DeploymentCondition | undefined {
  const finished = current?.reason === 'NewReplicaSetAvailable';
  if (finished && counts.replicas === counts.updatedReplicas) return current;
  const setProgressing = (status: string, reason: string) =>
    updateCondition(current, { type: 'Progressing', status, reason }, now);
  if (isRolledOut(deployment, counts)) return setProgressing('True', 'NewReplicaSetAvailable');
  // Progress resets the deadline, even if the reason stays the same.
  if (hasProgressed(deployment.status ?? {}, counts))
    return { ...setProgressing('True', 'ReplicaSetUpdated'), lastUpdateTime: formatTime(now) };
  const isPastDeadline = current && !finished && getProgressDeadline(deployment, current) < now;
  return isPastDeadline ? setProgressing('False', 'ProgressDeadlineExceeded') : current;
}

function hasProgressed(before: DeploymentStatus, counts: PodCounts): boolean {
  const { replicas = 0, updatedReplicas = 0, readyReplicas = 0, availableReplicas = 0 } = before;
  return (
    counts.updatedReplicas > updatedReplicas ||
    counts.replicas - counts.updatedReplicas < replicas - updatedReplicas ||
    counts.readyReplicas > readyReplicas ||
    counts.availableReplicas > availableReplicas
  );
}

function getCondition(
  status: DeploymentStatus | undefined,
  type: 'Available' | 'Progressing',
): DeploymentCondition | undefined {
  return status?.conditions?.find((each) => each.type === type);
}

/**
 * Updates a condition to `next`. If the status and reason are the same, nothing changes, including the timestamps. A new
 * reason updates `lastUpdateTime`, and a new status also updates `lastTransitionTime`.
 */
function updateCondition(
  current: DeploymentCondition | undefined,
  next: { type: 'Available' | 'Progressing'; status: string; reason: string },
  now: number,
): DeploymentCondition {
  const time = formatTime(now);
  if (current?.status !== next.status)
    return { ...next, lastUpdateTime: time, lastTransitionTime: time };
  return current.reason === next.reason ? current : { ...current, ...next, lastUpdateTime: time };
}

/** Returns the deadline for further progress, in milliseconds. */
function getProgressDeadline(
  { spec }: Deployment,
  { lastUpdateTime }: DeploymentCondition,
): number {
  return parseTime(lastUpdateTime!) + (spec?.progressDeadlineSeconds ?? 600) * 1000;
}

/** Returns when to sync again even if nothing changes. A stalled rollout produces no event when its deadline passes. */
export function nextLook(
  deployment: Deployment,
  status: DeploymentStatus,
  now: number,
): SyncResult {
  const progress = getCondition(status, 'Progressing');
  if (deployment.spec?.paused || !progress) return undefined;
  const finalReasons = ['NewReplicaSetAvailable', 'ProgressDeadlineExceeded'];
  if (finalReasons.some((reason) => reason === progress.reason)) return undefined;
  return { requeueAfterMs: getProgressDeadline(deployment, progress) - now + 1000 };
}
