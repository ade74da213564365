import type { Job } from 'course/kit';
import type { Write, WriteSummary } from '#small-cluster';

/** What is worth telling of a write of a Job: how many Pods are counted, and its end. */
export function tellJob({ before, after }: Write): WriteSummary | undefined {
  const [old, job] = [before as Job | undefined, after as Job | undefined];
  const subject = job?.metadata?.name ?? '';
  const label = 'status jobs';
  const end = findEnd(job);
  if (end && !findEnd(old))
    return {
      subject,
      label,
      one: end === 'Complete' ? 'marks the Job % as complete' : 'marks the Job % as failed',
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

function findEnd(job: Job | undefined): string | undefined {
  const isEnd = (type: string) => type === 'Complete' || type === 'Failed';
  return job?.status?.conditions?.find(({ type, status }) => isEnd(type) && status === 'True')
    ?.type;
}
