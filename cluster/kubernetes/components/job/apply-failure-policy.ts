import {
  type Client,
  type Clock,
  formatTime,
  hasJobFinalizer,
  type Job,
  type JobControl,
  type Stored,
} from 'course/kit';
import { judgeFailure } from './judge-failure.ts';

const decision = 'FailureTarget';

/**
 * Does with the failed Pods of a Job what its `podFailurePolicy` says, before its controller counts them: an ignored one is let go,
 * and one that is too bad ends the Job. Upstream: kubernetes pkg/controller/job/job_controller.go, syncJob.
 */
export function applyFailurePolicy(
  { client, clock }: { readonly client: Client; readonly clock: Clock },
  control: JobControl,
  job: Stored<Job>,
): void {
  const { spec, status } = job;
  const policy = spec?.podFailurePolicy;
  if (!policy || status?.conditions?.some(({ type }) => type === decision)) return;
  const isNew = (pod: Parameters<typeof hasJobFinalizer>[0]) =>
    pod.status?.phase === 'Failed' && hasJobFinalizer(pod);
  for (const pod of control.pods(job).filter(isNew)) {
    const { action, message } = judgeFailure(policy, pod) ?? {};
    if (action === 'Ignore') control.removeFinalizer(pod);
    if (action !== 'FailJob') continue;
    const time = formatTime(clock.now());
    const condition = {
      type: decision,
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
