import type { Namespace, ResourceRegistry, ResourceStrategy, Unstructured } from 'course/kit';
import { namespaceFinalizer } from '../defaults-and-validation/namespaces.ts';
import { createConvertingRegistry } from './converting-registry.ts';

/**
 * Creates the Namespace registry, where a namespace isn't removed until its `spec.finalizers` is
 * empty. A learner's registry only knows about `metadata.finalizers`, so a shadow finalizer is
 * stored there and hidden from clients and admission.
 * Upstream: kubernetes pkg/registry/core/namespace/storage/storage.go.
 */
export function createNamespaceRegistry(
  strategy: ResourceStrategy,
  createRegistry: (strategy: ResourceStrategy) => ResourceRegistry,
): ResourceRegistry {
  const { default: applyDefaults = identity, admit = identity, validate } = strategy;
  const registry = createRegistry({
    ...strategy,
    default: (object) => applyDefaults(dropShadowFinalizer(object)),
    admit: (object, old) => addShadowFinalizer(admit(object, old && toClientView(old))),
    validate: (object, old) =>
      validate?.(dropShadowFinalizer(object), old && toClientView(old)) ?? [],
  });
  return createConvertingRegistry(registry, { read: toClientView, write: identity });
}

function identity(object: Unstructured): Unstructured {
  return object;
}

function hasSpecFinalizers(object: Unstructured): boolean {
  return Boolean((object as Namespace).spec?.finalizers?.length);
}

function addShadowFinalizer(object: Unstructured): Unstructured {
  if (!hasSpecFinalizers(object)) return object;
  const finalizers = [...(object.metadata?.finalizers ?? []), namespaceFinalizer];
  return { ...object, metadata: { ...object.metadata, finalizers } };
}

function dropShadowFinalizer<T extends Unstructured>(object: T): T {
  const { finalizers = [], ...metadata } = object.metadata ?? {};
  const others = finalizers.filter((each) => each !== namespaceFinalizer);
  return { ...object, metadata: { ...metadata, ...(others.length > 0 && { finalizers: others }) } };
}

/**
 * Returns a namespace as clients see it. Earlier versions stored some with only the shadow
 * finalizer.
 */
function toClientView<T extends Unstructured>(stored: T): T {
  const hasOnlyShadow =
    stored.metadata?.finalizers?.includes(namespaceFinalizer) && !hasSpecFinalizers(stored);
  const namespace = dropShadowFinalizer(stored) as Namespace;
  const { generation: _, deletionGracePeriodSeconds: __, ...metadata } = namespace.metadata ?? {};
  return {
    ...namespace,
    metadata,
    ...(hasOnlyShadow && { spec: { finalizers: [namespaceFinalizer] } }),
    ...(metadata.deletionTimestamp && { status: { ...namespace.status, phase: 'Terminating' } }),
  } as T;
}
