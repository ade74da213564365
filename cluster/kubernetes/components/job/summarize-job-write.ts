import type { Job } from 'course/kit';
import type { Write, WriteSummary } from '#small-cluster';

/** Summarizes a Job write that finishes the Job or counts more Pods as succeeded or failed. */
export function summarizeJobWrite({ before, after }: Write): WriteSummary | undefined {
  const [old, job] = [before as Job | undefined, after as Job | undefined];
  const subject = job?.metadata?.name ?? '';
  const label = 'status jobs';
  const finishedType = getFinishedType(job);
  if (finishedType && !getFinishedType(old))
    return {
      subject,
      label,
      one:
        finishedType === 'Complete' ? 'marks the Job % as complete' : 'marks the Job % as failed',
    };
  for (const outcome of ['succeeded', 'failed'] as const) {
    const count = job?.status?.[outcome] ?? 0;
    if (count > (old?.status?.[outcome] ?? 0))
      return {
        subject,
        label,
        one: `counts ${count} ${count === 1 ? 'Pod' : 'Pods'} of the Job % as ${outcome}`,
      };
  }
  return undefined;
}

function getFinishedType(job: Job | undefined): string | undefined {
  const isTerminal = (type: string) => type === 'Complete' || type === 'Failed';
  return job?.status?.conditions?.find(({ type, status }) => isTerminal(type) && status === 'True')
    ?.type;
}
