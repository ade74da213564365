import type { LabelSelector, Stored, StringMap, Unstructured } from 'course/kit';
import { formatSelector } from '../../objects/format-selector.ts';
import type { ScalePaths } from '../crd/crd.ts';
import { readPath, writePath } from '../crd/scale-paths.ts';

/** A placeholder for the replica count of a custom resource that has none, until a write sets it. */
export const missingReplicas = -(2 ** 31);

const workloadScalePaths: ScalePaths = {
  specReplicasPath: '.spec.replicas',
  statusReplicasPath: '.status.replicas',
};

/**
 * Returns the Scale subresource of a workload, or of a custom resource with these paths.
 * Upstream: ScaleREST in kubernetes pkg/registry/apps/deployment/storage/storage.go and
 * apiextensions-apiserver pkg/registry/customresource/etcd.go.
 */
export function toScale(object: Stored<Unstructured>, paths?: ScalePaths): Stored<Unstructured> {
  const { specReplicasPath, statusReplicasPath, labelSelectorPath } = paths ?? workloadScalePaths;
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  const replicas = readPath(object, specReplicasPath);
  const selector = paths
    ? String((labelSelectorPath && readPath(object, labelSelectorPath)) ?? '')
    : formatWorkloadSelector(readPath(object, '.spec.selector'));
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: { replicas: replicas ?? (paths ? missingReplicas : 0) },
    status: { replicas: readPath(object, statusReplicasPath) ?? 0, ...(selector && { selector }) },
  } as Stored<Unstructured>;
}

/** Returns a copy of the object with the replica count from a Scale. */
export function withScale(
  object: Unstructured,
  scale: Unstructured,
  { specReplicasPath }: ScalePaths = workloadScalePaths,
): Unstructured {
  return writePath(
    object,
    specReplicasPath,
    readPath(scale, '.spec.replicas') ?? 0,
  ) as Unstructured;
}

/** A ReplicationController's selector is a plain label map. */
function formatWorkloadSelector(selector: unknown): string {
  const { matchLabels, matchExpressions = [] } = (selector ?? {}) as LabelSelector;
  return matchLabels || matchExpressions.length > 0
    ? formatSelector(selector as LabelSelector)
    : formatSelector({ matchLabels: (selector ?? {}) as StringMap });
}
