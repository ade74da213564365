import {
  type Client,
  type Clock,
  formatTime,
  hasJobFinalizer,
  type Job,
  type JobControl,
  type Stored,
} from 'course/kit';
import { matchPodFailurePolicy } from './match-pod-failure-policy.ts';

const failureTarget = 'FailureTarget';

/**
 * Applies a Job's `podFailurePolicy` to its failed Pods before the controller counts them. `Ignore`
 * removes the Pod's finalizer so that it isn't counted, and `FailJob` fails the Job.
 * Upstream: kubernetes pkg/controller/job/job_controller.go, syncJob.
 */
export function applyFailurePolicy(
  { client, clock }: { readonly client: Client; readonly clock: Clock },
  control: JobControl,
  job: Stored<Job>,
): void {
  const { spec, status } = job;
  const policy = spec?.podFailurePolicy;
  if (!policy || status?.conditions?.some(({ type }) => type === failureTarget)) return;
  const isUncountedFailure = (pod: Parameters<typeof hasJobFinalizer>[0]) =>
    pod.status?.phase === 'Failed' && hasJobFinalizer(pod);
  for (const pod of control.pods(job).filter(isUncountedFailure)) {
    const { action, message } = matchPodFailurePolicy(policy, pod) ?? {};
    if (action === 'Ignore') control.removeFinalizer(pod);
    if (action !== 'FailJob') continue;
    const time = formatTime(clock.now());
    const condition = {
      type: failureTarget,
      status: 'True',
      reason: 'PodFailurePolicy',
      message,
      lastProbeTime: time,
      lastTransitionTime: time,
    };
    const conditions = [...(status?.conditions ?? []), condition];
    client.updateStatus('jobs', { ...job, status: { ...status, conditions } });
    return;
  }
}
