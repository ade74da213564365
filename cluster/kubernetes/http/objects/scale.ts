import { ApiError, invalid, type LabelSelector, type Stored, type Unstructured } from 'course/kit';
import { checkNotNegative } from '#apimachinery';
import type { ScalePaths } from '../../apiserver/crd/definition.ts';
import { readPath, writePath } from '../../apiserver/crd/scale-paths.ts';
import { track } from './track-fields.ts';
import type { View } from './views.ts';

/** What differs between workloads and what people have defined. */
interface ScaleFacts extends ScalePaths {
  /** The Pods that belong to an object, as a label selector; '' when it does not say. */
  readonly readSelector: (object: Unstructured) => string;
  /** The size of an object that has none. */
  readonly absent: () => number;
}

/** Settled by kubernetes pkg/registry/apps/deployment/storage/storage.go, ScaleREST. */
export const workloadScale = makeScale({
  specReplicasPath: '.spec.replicas',
  statusReplicasPath: '.status.replicas',
  readSelector: (object) => writeSelector(readPath(object, '.spec.selector')),
  absent: () => 0,
});

/** The size stands where the definition says. Settled by apiextensions-apiserver pkg/registry/customresource/etcd.go, ScaleREST. */
export function customScale(paths: ScalePaths): View {
  const { specReplicasPath, labelSelectorPath } = paths;
  return makeScale({
    ...paths,
    readSelector: (object) =>
      String((labelSelectorPath && readPath(object, labelSelectorPath)) ?? ''),
    absent: () => {
      const message = `Internal error occurred: the spec replicas field ${JSON.stringify(specReplicasPath)} does not exist`;
      throw new ApiError({ code: 500, reason: 'InternalError', message });
    },
  });
}

function makeScale({
  specReplicasPath,
  statusReplicasPath,
  readSelector,
  absent,
}: ScaleFacts): View {
  return {
    show(object) {
      const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
      const selector = readSelector(object);
      return {
        kind: 'Scale',
        apiVersion: 'autoscaling/v1',
        metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
        spec: { replicas: readPath(object, specReplicasPath) ?? absent() },
        status: {
          replicas: readPath(object, statusReplicasPath) ?? 0,
          ...(selector && { selector }),
        },
      } as Stored<Unstructured>;
    },
    store(call, changed) {
      const { namespace, name } = call.info;
      const stored = call.registry.get(namespace, name);
      const replicas = readPath(changed, '.spec.replicas') ?? 0;
      const errors = call.resource.definition
        ? []
        : checkNotNegative('spec.replicas', Number(replicas));
      if (errors.length > 0) throw invalid({ group: 'autoscaling', kind: 'Scale' }, name, errors);
      const { resourceVersion = stored.metadata.resourceVersion } = changed.metadata ?? {};
      const scaled = writePath(stored, specReplicasPath, replicas) as Unstructured;
      const metadata = { ...stored.metadata, resourceVersion };
      return call.registry.update(track(call, stored, { ...scaled, metadata }));
    },
  };
}

/** `app=web,tier in (a,b)`. A ReplicationController has plain labels. */
function writeSelector(selector: unknown): string {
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
