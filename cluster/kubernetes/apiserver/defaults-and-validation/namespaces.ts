import {
  apiResources,
  type FieldError,
  forbidden,
  type GroupResource,
  type Namespace,
  notFound,
  type ResourceStrategy,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { qualifiedName } from './fields/text-formats.ts';

/** Namespaces that every cluster has from the beginning. */
export const firstNamespaces = [
  'default',
  'kube-system',
  'kube-public',
  'kube-node-lease',
] as const;

/** Finds a namespace; undefined when there is none. */
export type FindNamespace = (name: string) => Stored<Namespace> | undefined;

/**
 * Nothing new comes into a namespace that does not exist, or is about to go. Throws ApiError 404 or 403.
 * Upstream: apiserver pkg/admission/plugin/namespace/lifecycle/admission.go.
 */
export function requireNamespace(
  resource: GroupResource,
  { metadata = {} }: Unstructured,
  findNamespace: FindNamespace,
): void {
  const { namespace = 'default', name = '', generateName } = metadata;
  const found = findNamespace(namespace);
  if (!found) throw notFound(apiResources.namespaces, namespace);
  if (!found.metadata.deletionTimestamp) return;
  const why = `unable to create new content in namespace ${namespace} because it is being terminated`;
  throw forbidden(resource, generateName || name, why);
}

/** What stands in `spec.finalizers` of a namespace until it is empty. */
export const contentHold = 'kubernetes';

/**
 * A namespace can be selected by its name, and waits for its contents when it is deleted.
 * Upstream: upstream SetDefaults_Namespace, and PrepareForCreate in pkg/registry/core/namespace/strategy.go.
 */
export const namespaceStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { metadata = {}, status } = object as Namespace;
    const { name, deletionTimestamp } = metadata;
    const labels = { ...metadata.labels, ...(name && { 'kubernetes.io/metadata.name': name }) };
    const phase = deletionTimestamp ? 'Terminating' : 'Active';
    return {
      ...object,
      metadata: { ...metadata, labels },
      status: { phase, ...status },
    };
  },
  admit(object, old) {
    const { finalizers = [] } = (object as Namespace).spec ?? {};
    if (old || finalizers.includes(contentHold)) return object;
    return { ...object, spec: { finalizers: [...finalizers, contentHold] } };
  },
  validate: (object, old) =>
    ((object as Namespace).spec?.finalizers ?? []).flatMap((name, i) =>
      checkFinalizer(old ? `spec.finalizers[${i}]` : 'spec.finalizers', name),
    ),
};

function checkFinalizer(field: string, name: string): FieldError[] {
  const wrong = validateString(field, name, qualifiedName);
  if (name.includes('/') || [contentHold, 'orphan', 'foregroundDeletion'].includes(name))
    return wrong;
  const why = 'name is neither a standard finalizer name nor is it fully qualified';
  return [...wrong, invalidValue(field, name, why)];
}
