import type { Namespace, ResourceRegistry, ResourceStrategy, Unstructured } from 'course/kit';
import { contentHold } from '../defaults-and-validation/namespaces.ts';
import { speakVersion } from './other-version.ts';

/**
 * A registry of namespaces, which stay as long as their `spec.finalizers` name somebody. A learner's registry knows only
 * `metadata.finalizers`, so in etcd they have a twin there, which neither clients nor admission see.
 * Upstream: kubernetes pkg/registry/core/namespace/storage/storage.go.
 */
export function holdNamespaces(
  strategy: ResourceStrategy,
  open: (strategy: ResourceStrategy) => ResourceRegistry,
): ResourceRegistry {
  const { default: fill = same, admit = same, validate } = strategy;
  const registry = open({
    ...strategy,
    default: (object) => fill(dropTwin(object)),
    admit: (object, old) => addTwin(admit(object, old && show(old))),
    validate: (object, old) => validate?.(dropTwin(object), old && show(old)) ?? [],
  });
  return speakVersion(registry, { read: show, write: same });
}

function same(object: Unstructured): Unstructured {
  return object;
}

function isHeld(object: Unstructured): boolean {
  return Boolean((object as Namespace).spec?.finalizers?.length);
}

function addTwin(object: Unstructured): Unstructured {
  if (!isHeld(object)) return object;
  const finalizers = [...(object.metadata?.finalizers ?? []), contentHold];
  return { ...object, metadata: { ...object.metadata, finalizers } };
}

function dropTwin<T extends Unstructured>(object: T): T {
  const { finalizers = [], ...metadata } = object.metadata ?? {};
  const others = finalizers.filter((each) => each !== contentHold);
  return { ...object, metadata: { ...metadata, ...(others.length > 0 && { finalizers: others }) } };
}

/** A namespace as clients see it. Earlier versions stored some with the twin alone. */
function show<T extends Unstructured>(stored: T): T {
  const hasOnlyTwin = stored.metadata?.finalizers?.includes(contentHold) && !isHeld(stored);
  const namespace = dropTwin(stored) as Namespace;
  const { generation: _, deletionGracePeriodSeconds: __, ...metadata } = namespace.metadata ?? {};
  return {
    ...namespace,
    metadata,
    ...(hasOnlyTwin && { spec: { finalizers: [contentHold] } }),
    ...(metadata.deletionTimestamp && { status: { ...namespace.status, phase: 'Terminating' } }),
  } as T;
}
