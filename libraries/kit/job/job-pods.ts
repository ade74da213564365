import type { ContainerStatus, Pod } from '../kubernetes.ts';
import { parseTime } from '../time.ts';

/** Keeps a Pod in the apiserver until its Job has counted it. */
export const jobFinalizer = 'batch.kubernetes.io/job-tracking';

/** Reports whether a Pod still has its Job's finalizer. */
export function hasJobFinalizer({ metadata }: Pod): boolean {
  return metadata?.finalizers?.includes(jobFinalizer) ?? false;
}

/** The result of a finished Pod. */
export type PodOutcome = 'succeeded' | 'failed';

/**
 * Returns the outcome of a Job's Pod, or undefined if it's still active. A Pod that is deleted before it succeeds counts as
 * failed.
 * Upstream: kubernetes v1.32, pkg/controller/job/job_controller.go, isPodFailed.
 */
export function podOutcome({ metadata, status }: Pod): PodOutcome | undefined {
  if (status?.phase === 'Succeeded') return 'succeeded';
  return status?.phase === 'Failed' || metadata?.deletionTimestamp ? 'failed' : undefined;
}

/**
 * Returns when a Pod's last container exited, in milliseconds, or the best available estimate.
 * Upstream: kubernetes v1.32, pkg/controller/job/backoff_utils.go, getFinishedTime.
 */
export function podEndTime(pod: Pod): number {
  const { metadata = {}, status } = pod;
  const finishTimes = getLongRunningStatuses(pod).map(({ state }) => state?.terminated?.finishedAt);
  if (finishTimes.length > 0 && finishTimes.every((end) => end !== undefined))
    return Math.max(...finishTimes.map((end) => parseTime(end!)));
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status === 'False' && ready.lastTransitionTime)
    return parseTime(ready.lastTransitionTime);
  const { creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds = 0 } = metadata;
  if (deletionTimestamp) return parseTime(deletionTimestamp) - deletionGracePeriodSeconds * 1000;
  return creationTimestamp ? parseTime(creationTimestamp) : 0;
}

/** Returns the statuses of the regular containers and sidecars, leaving out other init containers. */
function getLongRunningStatuses({ spec, status }: Pod): ContainerStatus[] {
  const sidecars = (spec?.initContainers ?? [])
    .filter(({ restartPolicy }) => restartPolicy === 'Always')
    .map(({ name }) => name);
  const { containerStatuses = [], initContainerStatuses = [] } = status ?? {};
  return [
    ...containerStatuses,
    ...initContainerStatuses.filter(({ name }) => sidecars.includes(name)),
  ];
}
