import { ApiError, type LabelSelector, type Stored, type Unstructured } from 'course/kit';
import type { ScalePaths } from '../crd/crd.ts';
import { readPath, writePath } from '../crd/scale-paths.ts';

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
  if (paths && replicas === undefined) throw missingReplicasError(specReplicasPath);
  const selector = paths
    ? String((labelSelectorPath && readPath(object, labelSelectorPath)) ?? '')
    : formatSelector(readPath(object, '.spec.selector'));
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: { replicas: replicas ?? 0 },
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

function missingReplicasError(path: string): ApiError {
  const message = `Internal error occurred: the spec replicas field ${JSON.stringify(path)} does not exist`;
  return new ApiError({ code: 500, reason: 'InternalError', message });
}

/**
 * Formats a selector as `app=web,tier in (a,b)`. A ReplicationController's selector is a plain
 * label map.
 */
function formatSelector(selector: unknown): string {
  const { matchLabels, matchExpressions = [] } = (selector ?? {}) as LabelSelector;
  const labels = matchLabels ?? (matchExpressions.length > 0 ? {} : (selector ?? {}));
  const terms = [
    ...Object.entries(labels).map(([key, value]) => ({ key, text: `${key}=${value}` })),
    ...matchExpressions.map(({ key, operator, values = [] }) => {
      const set = ` ${operator.toLowerCase()} (${values.toSorted().join()})`;
      return {
        key,
        text: `${operator === 'DoesNotExist' ? '!' : ''}${key}${values.length > 0 ? set : ''}`,
      };
    }),
  ];
  return terms
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map(({ text }) => text)
    .join();
}
