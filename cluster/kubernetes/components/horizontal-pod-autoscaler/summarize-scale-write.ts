import type { Deployment } from 'course/kit';
import type { Write, WriteSummary } from '#kubernetes-logic';

/** Summarizes a write that changes a workload's replica count. */
export function summarizeScaleWrite({ resource, before, after }: Write): WriteSummary | undefined {
  const old = before as Deployment | undefined;
  const workload = after as Deployment | undefined;
  const oldReplicas = old?.spec?.replicas;
  const replicas = workload?.spec?.replicas;
  if (!workload || oldReplicas === replicas) return undefined;
  return {
    subject: workload.metadata?.name ?? '',
    label: `scale ${resource}`,
    one: `scales {subject} from ${oldReplicas} to ${replicas}`,
  };
}
