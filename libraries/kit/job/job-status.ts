import type { Job, JobCondition, JobStatus, Pod } from '../kubernetes.ts';
import { isPodReady } from '../replicaset/deletion-order.ts';
import { formatTime } from '../time.ts';
import { podOutcome } from './job-pods.ts';

/** The API's message for each reason that a Job can finish. */
export const jobEndMessages = {
  CompletionsReached: 'Reached expected number of succeeded pods',
  BackoffLimitExceeded: 'Job has reached the specified backoff limit',
  DeadlineExceeded: 'Job was active longer than specified deadline',
} as const;

/** Why a Job finished: the reason in its `Complete` or `Failed` condition. */
export type JobEnd = keyof typeof jobEndMessages;

/** The latest observations about a Job. */
export interface JobUpdate {
  /** The status fields that count Pods. */
  readonly counts: {
    readonly succeeded: number;
    readonly failed: number;
    readonly uncountedTerminatedPods: {
      readonly succeeded: readonly string[];
      readonly failed: readonly string[];
    };
  };
  readonly pods: readonly Pod[];
  readonly end?: JobEnd | undefined;
}

/** Returns when the Job started or was last resumed. Returns undefined if it's suspended and has never started. */
export function jobStartTime({ spec, status }: Job, now: number): string | undefined {
  const isNew = !status?.startTime || isConditionTrue(status, 'Suspended');
  return isNew && !spec?.suspend ? formatTime(now) : status?.startTime;
}

/**
 * Returns why the Job is finishing, if that was already decided or its containers have restarted too often.
 * Upstream: kubernetes v1.32, pkg/controller/job/job_controller.go, syncJob and pastBackoffLimitOnFailure.
 */
export function knownJobEnd({ spec, status }: Job, pods: readonly Pod[]): JobEnd | undefined {
  const isInterimCondition = ({ type }: JobCondition) =>
    type === 'SuccessCriteriaMet' || type === 'FailureTarget';
  const decided = status?.conditions?.find(
    (each) => isInterimCondition(each) && each.status === 'True',
  );
  if (decided) return decided.reason as JobEnd;
  if (spec?.template.spec?.restartPolicy !== 'OnFailure') return undefined;
  const restarts = pods
    .filter((pod) => !podOutcome(pod))
    .flatMap(({ status }) => [
      ...(status?.containerStatuses ?? []),
      ...(status?.initContainerStatuses ?? []),
    ])
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
  const { backoffLimit = 6 } = spec;
  return restarts > 0 && restarts >= backoffLimit ? 'BackoffLimitExceeded' : undefined;
}

/** Reports whether a Job has finished and needs no more work. */
export function isJobFinished({ status }: Job): boolean {
  return isConditionTrue(status, 'Complete') || isConditionTrue(status, 'Failed');
}

/**
 * Computes a Job's next status. A Job finishes in two stages: one condition is set when the outcome is certain, and another
 * once no Pods are left and all have been counted.
 * Upstream: kubernetes v1.32, pkg/controller/job/job_controller.go, syncJob and enactJobFinished.
 */
export function nextJobStatus(job: Job, update: JobUpdate, now: number): JobStatus {
  const { counts, pods, end } = update;
  const { succeeded, failed, uncountedTerminatedPods: uncounted } = counts;
  const active = pods.filter((pod) => !podOutcome(pod));
  const terminating = pods.filter(isTerminating).length;
  const startTime = jobStartTime(job, now);
  const remaining =
    active.length + terminating + uncounted.succeeded.length + uncounted.failed.length;
  const conditions = [
    ...withSuspendedCondition(job, now),
    ...(end ? createEndConditions(job.status, end, remaining === 0, now) : []),
  ];
  const isComplete = remaining === 0 && isSuccess(job.status, end);
  return {
    ...(conditions.length > 0 && { conditions }),
    ...(startTime && { startTime }),
    ...(isComplete && { completionTime: formatTime(now) }),
    active: active.length,
    ready: active.filter(isPodReady).length,
    terminating,
    ...(succeeded > 0 && { succeeded }),
    ...(failed > 0 && { failed }),
    uncountedTerminatedPods: {
      ...(uncounted.succeeded.length > 0 && { succeeded: [...uncounted.succeeded] }),
      ...(uncounted.failed.length > 0 && { failed: [...uncounted.failed] }),
    },
  };
}

/** The cluster may have set the condition for another reason, such as a `successPolicy`. */
function isSuccess(status: JobStatus | undefined, end: JobEnd | undefined): boolean {
  return end === 'CompletionsReached' || isConditionTrue(status, 'SuccessCriteriaMet');
}

function isTerminating({ metadata, status }: Pod): boolean {
  const isFinished = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  return metadata?.deletionTimestamp !== undefined && !isFinished;
}

/** Returns the Job's conditions with `Suspended` updated. A Job that was never suspended doesn't get that condition. */
function withSuspendedCondition({ spec, status }: Job, now: number): JobCondition[] {
  const others = (status?.conditions ?? []).filter(({ type }) => type !== 'Suspended');
  const before = status?.conditions?.find(({ type }) => type === 'Suspended');
  const next = spec?.suspend
    ? createCondition('Suspended', 'True', 'JobSuspended', 'Job suspended', now)
    : createCondition('Suspended', 'False', 'JobResumed', 'Job resumed', now);
  if (before?.status === next.status || (!before && !spec?.suspend))
    return status?.conditions ?? [];
  return [...others, next];
}

function createEndConditions(
  status: JobStatus | undefined,
  end: JobEnd,
  isFinished: boolean,
  now: number,
): JobCondition[] {
  const types = isSuccess(status, end)
    ? ['SuccessCriteriaMet', 'Complete']
    : ['FailureTarget', 'Failed'];
  // Something else may have set the condition, with its own reason.
  const decided = status?.conditions?.find(
    ({ type, reason }) => type === types[0] && reason === end,
  );
  const message = decided?.message ?? jobEndMessages[end];
  return types
    .slice(0, isFinished ? 2 : 1)
    .filter((type) => !isConditionTrue(status, type))
    .map((type) => createCondition(type, 'True', end, message, now));
}

function createCondition(
  type: string,
  status: string,
  reason: string,
  message: string,
  now: number,
): JobCondition {
  const time = formatTime(now);
  return { type, status, reason, message, lastProbeTime: time, lastTransitionTime: time };
}

function isConditionTrue(status: JobStatus | undefined, type: string): boolean {
  return status?.conditions?.some((each) => each.type === type && each.status === 'True') ?? false;
}
