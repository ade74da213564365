import {
  type ApiResource,
  apiResources,
  type DeleteOptions,
  forbidden,
  type ResourceRegistry,
  type Stored,
  type Unstructured,
} from 'course/kit';

/**
 * The finalizers that keep an object until the garbage collector has handled its dependents, by
 * propagation policy.
 */
export const gcFinalizers = { Foreground: 'foregroundDeletion', Orphan: 'orphan' } as const;

/** The namespaces that can't be deleted. */
const protectedNamespaces: readonly string[] = ['default', 'kube-system', 'kube-public'];

/**
 * Wraps a registry so that a delete honors `propagationPolicy`, which can delete the dependents
 * first or orphan them. `extraFinalizers` are added to every deleted object.
 * Upstream: apiserver pkg/registry/generic/registry/store.go,
 * deletionFinalizersForGarbageCollection, and
 * pkg/admission/plugin/namespace/lifecycle/admission.go.
 */
export function propagateDeletion(
  registry: ResourceRegistry,
  { group, resource }: ApiResource,
  extraFinalizers: readonly string[] = [],
): ResourceRegistry {
  return {
    get: (...args) => registry.get(...args),
    list: (...selection) => registry.list(...selection),
    watch: (...selection) => registry.watch(...selection),
    create: (object) => registry.create(object),
    update: (object) => registry.update(object),
    updateStatus: (object) => registry.updateStatus(object),
    delete(namespace, name, options = {}) {
      if (group === '' && resource === 'namespaces' && protectedNamespaces.includes(name))
        throw forbidden(apiResources.namespaces, name, 'this namespace may not be deleted');
      const nextOptions = updateFinalizers(
        registry,
        { namespace, name, always: extraFinalizers },
        options,
      );
      return nextOptions && registry.delete(namespace, name, nextOptions);
    },
  };
}

/**
 * Adds or removes the object's propagation finalizer. That changes its revision, so this returns
 * new options for the delete. Returns undefined if the finalizer was all that kept the object.
 */
function updateFinalizers(
  registry: ResourceRegistry,
  {
    namespace,
    name,
    always: extraFinalizers,
  }: { namespace: string; name: string; always: readonly string[] },
  options: DeleteOptions,
): DeleteOptions | undefined {
  const { propagationPolicy, preconditions } = options;
  if (!propagationPolicy && extraFinalizers.length === 0) return options;
  const stored = registry.get(namespace, name);
  const { uid, deletionTimestamp, finalizers = [] } = stored.metadata;
  const chosen = propagationPolicy ? chooseFinalizers(finalizers, propagationPolicy) : finalizers;
  const desired = deletionTimestamp ? chosen : [...new Set([...chosen, ...extraFinalizers])];
  if (desired.join() === finalizers.join()) return options;
  registry.update(withFinalizers(stored, desired, preconditions));
  const { items } = registry.list(namespace, { fieldSelector: `metadata.name=${name}` });
  return items.length > 0 ? { ...options, preconditions: { uid } } : undefined;
}

/** Returns the finalizers that an object has once it's deleted with a propagation policy. */
export function chooseFinalizers(finalizers: readonly string[], policy: string): string[] {
  const others = finalizers.filter((each) => !Object.values<string>(gcFinalizers).includes(each));
  const gcFinalizer = Object.hasOwn(gcFinalizers, policy)
    ? [gcFinalizers[policy as keyof typeof gcFinalizers]]
    : [];
  return [...others, ...gcFinalizer];
}

function withFinalizers(
  stored: Stored<Unstructured>,
  finalizers: string[],
  { uid, resourceVersion }: DeleteOptions['preconditions'] = {},
): Unstructured {
  const { metadata } = stored;
  const expected = {
    uid: uid ?? metadata.uid,
    resourceVersion: resourceVersion ?? metadata.resourceVersion,
  };
  return { ...stored, metadata: { ...metadata, ...expected, finalizers } };
}
