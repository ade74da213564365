import type { Job, Pod, Stored } from '../kubernetes.ts';
import { jobFinalizer } from './job-pods.ts';

/** Returns a new Pod built from the Job's template. */
export function createJobPod({ metadata: { name, namespace, uid }, spec }: Stored<Job>): Pod {
  const { metadata, spec: podSpec } = spec?.template ?? {};
  const { labels, annotations, finalizers = [] } = metadata ?? {};
  const owner = { apiVersion: 'batch/v1', kind: 'Job', name, uid };
  return {
    metadata: {
      generateName: `${name}-`,
      namespace,
      ...(labels && { labels }),
      ...(annotations && { annotations }),
      finalizers: [...new Set([...finalizers, jobFinalizer])],
      ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }],
    },
    ...(podSpec && { spec: podSpec }),
  };
}
