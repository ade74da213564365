import {
  type ApiResource,
  apiResources,
  type DeleteOptions,
  forbidden,
  type ResourceRegistry,
  type Stored,
  type Unstructured,
} from 'course/kit';

/** What holds an object until the garbage collector has seen to those that it owns. */
export const holds = { Foreground: 'foregroundDeletion', Orphan: 'orphan' } as const;

/** Namespaces without which a cluster is none. */
const immortal: readonly string[] = ['default', 'kube-system', 'kube-public'];

/**
 * A registry whose deletions say what shall become of the objects that the deleted one owns: nothing, or they go first, or
 * they stay. `always` are finalizers that each deleted object gets besides. Upstream: apiserver pkg/registry/generic/registry/store.go, deletionFinalizersForGarbageCollection, and
 * pkg/admission/plugin/namespace/lifecycle/admission.go.
 */
export function propagateDeletion(
  registry: ResourceRegistry,
  { group, resource }: ApiResource,
  always: readonly string[] = [],
): ResourceRegistry {
  return {
    get: (...where) => registry.get(...where),
    list: (...selection) => registry.list(...selection),
    watch: (...selection) => registry.watch(...selection),
    create: (object) => registry.create(object),
    update: (object) => registry.update(object),
    updateStatus: (object) => registry.updateStatus(object),
    delete(namespace, name, options = {}) {
      if (group === '' && resource === 'namespaces' && immortal.includes(name))
        throw forbidden(apiResources.namespaces, name, 'this namespace may not be deleted');
      const rest = holdObject(registry, { namespace, name, always }, options);
      return rest && registry.delete(namespace, name, rest);
    },
  };
}

/**
 * Puts the hold on the object that is meant, or takes it off. Gives the options for its deletion, because its revision is
 * another one now; undefined when the hold was all that kept it.
 */
function holdObject(
  registry: ResourceRegistry,
  { namespace, name, always }: { namespace: string; name: string; always: readonly string[] },
  options: DeleteOptions,
): DeleteOptions | undefined {
  const { propagationPolicy, preconditions } = options;
  if (!propagationPolicy && always.length === 0) return options;
  const stored = registry.get(namespace, name);
  const { uid, deletionTimestamp, finalizers = [] } = stored.metadata;
  const chosen = propagationPolicy ? chooseFinalizers(finalizers, propagationPolicy) : finalizers;
  const wanted = deletionTimestamp ? chosen : [...new Set([...chosen, ...always])];
  if (wanted.join() === finalizers.join()) return options;
  registry.update(withFinalizers(stored, wanted, preconditions));
  const { items } = registry.list(namespace, { fieldSelector: `metadata.name=${name}` });
  return items.length > 0 ? { ...options, preconditions: { uid } } : undefined;
}

function chooseFinalizers(finalizers: readonly string[], policy: string): string[] {
  const others = finalizers.filter((each) => !Object.values<string>(holds).includes(each));
  const hold = Object.hasOwn(holds, policy) ? [holds[policy as keyof typeof holds]] : [];
  return [...others, ...hold];
}

function withFinalizers(
  stored: Stored<Unstructured>,
  finalizers: string[],
  { uid, resourceVersion }: DeleteOptions['preconditions'] = {},
): Unstructured {
  const { metadata } = stored;
  const meant = {
    uid: uid ?? metadata.uid,
    resourceVersion: resourceVersion ?? metadata.resourceVersion,
  };
  return { ...stored, metadata: { ...metadata, ...meant, finalizers } };
}
