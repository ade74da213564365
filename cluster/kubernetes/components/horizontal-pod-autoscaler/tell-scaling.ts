import type { Deployment } from 'course/kit';
import type { Write, WriteSummary } from '#small-cluster';

/** What is worth telling of a write of a workload: its new size. */
export function tellScaling({ resource, before, after }: Write): WriteSummary | undefined {
  const [old, workload] = [before as Deployment | undefined, after as Deployment | undefined];
  const [former, size] = [old?.spec?.replicas, workload?.spec?.replicas];
  if (!workload || former === size) return undefined;
  return {
    subject: workload.metadata?.name ?? '',
    label: `scale ${resource}`,
    one: `scales % from ${former} to ${size}`,
  };
}
