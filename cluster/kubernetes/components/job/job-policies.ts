import {
  formatTime,
  getJobDeadline,
  hasJobFinalizer,
  type Job,
  type JobCondition,
  type JobControl,
  jobEndMessages,
  knownJobEnd,
  type Pod,
  podOutcome,
  type Stored,
  type SuccessPolicyRule,
} from 'course/kit';
import { parseRanges } from './index-ranges.ts';
import { hasPerIndexLimit, JobIndexes } from './job-indexes.ts';
import { type FailurePolicyMatch, matchPodFailurePolicy } from './match-pod-failure-policy.ts';

type Outcome = Pick<JobCondition, 'type' | 'reason' | 'message'>;

export function hasPolicies(job: Job): boolean {
  return Boolean(job.spec?.podFailurePolicy || job.spec?.successPolicy) || hasPerIndexLimit(job);
}

/**
 * Applies `podFailurePolicy`, `backoffLimitPerIndex` and `successPolicy` before the controller
 * runs. It sets the condition that decides the Job, and releases the Pods that mustn't count as
 * failed. `pods` are all of the Job's, including those that `control` doesn't see.
 * Upstream: kubernetes pkg/controller/job/job_controller.go, syncJob.
 */
export function applyPolicies(
  control: JobControl,
  job: Stored<Job>,
  pods: readonly Stored<Pod>[],
  now: number,
): void {
  const conditions = [...(job.status?.conditions ?? [])];
  const outcome = knownJobEnd(job, pods) ? undefined : findOutcome(job, pods, now);
  if (outcome) {
    const time = formatTime(now);
    conditions.push({ ...outcome, status: 'True', lastProbeTime: time, lastTransitionTime: time });
    control.writeStatus(job, { ...job.status, conditions });
  }
  const hasSucceeded = conditions.some(({ type }) => type === 'SuccessCriteriaMet');
  for (const pod of control.pods(job).filter(hasJobFinalizer)) {
    if (matchFailure(job, pod)?.action === 'Ignore' || (hasSucceeded && !podOutcome(pod)))
      control.removeFinalizer(pod);
  }
}

/** Failure takes precedence over success, so this also checks the limits that every Job has. */
function findOutcome(job: Job, pods: readonly Stored<Pod>[], now: number): Outcome | undefined {
  const {
    backoffLimit = 6,
    completions = 1,
    maxFailedIndexes = completions,
    successPolicy,
  } = job.spec!;
  const failures = pods.filter((pod) => podOutcome(pod) === 'failed' && hasJobFinalizer(pod));
  const fatal = failures
    .map((pod) => matchFailure(job, pod))
    .find((match) => match?.action === 'FailJob');
  if (fatal) return fail('PodFailurePolicy', fatal.message);
  if (countFailures(job, failures) > backoffLimit)
    return fail('BackoffLimitExceeded', jobEndMessages.BackoffLimitExceeded);
  if (now >= getJobDeadline(job, now))
    return fail('DeadlineExceeded', jobEndMessages.DeadlineExceeded);

  const { completed, failed } = new JobIndexes(job, pods);
  if (failed.size > maxFailedIndexes)
    return fail(
      'MaxFailedIndexesExceeded',
      'Job has exceeded the specified maximal number of failed indexes',
    );
  if (failed.size > 0 && failed.size + completed.size >= completions)
    return fail('FailedIndexes', 'Job has failed indexes');

  const ruleIndex = (successPolicy?.rules ?? []).findIndex((rule) => isMet(rule, completed));
  if (ruleIndex < 0) return undefined;
  return {
    type: 'SuccessCriteriaMet',
    reason: 'SuccessPolicy',
    message: `Matched rules at index ${ruleIndex}`,
  };
}

function fail(reason: string, message: string): Outcome {
  return { type: 'FailureTarget', reason, message };
}

function countFailures(job: Job, uncounted: readonly Stored<Pod>[]): number {
  const { failed = 0, uncountedTerminatedPods } = job.status ?? {};
  const uids = uncounted
    .filter((pod) => matchFailure(job, pod)?.action !== 'Ignore')
    .map(({ metadata }) => metadata.uid);
  return failed + new Set([...uids, ...(uncountedTerminatedPods?.failed ?? [])]).size;
}

function matchFailure({ spec }: Job, pod: Stored<Pod>): FailurePolicyMatch | undefined {
  const policy = spec?.podFailurePolicy;
  return policy && pod.status?.phase === 'Failed' ? matchPodFailurePolicy(policy, pod) : undefined;
}

function isMet(
  { succeededIndexes, succeededCount }: SuccessPolicyRule,
  completed: ReadonlySet<number>,
): boolean {
  const indexes = succeededIndexes === undefined ? [...completed] : parseRanges(succeededIndexes);
  const count = indexes.filter((index) => completed.has(index)).length;
  return count > 0 && count >= (succeededCount ?? indexes.length);
}
