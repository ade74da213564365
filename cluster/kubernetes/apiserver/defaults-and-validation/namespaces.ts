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

/** The namespaces that every cluster starts with. */
export const initialNamespaces = [
  'default',
  'kube-system',
  'kube-public',
  'kube-node-lease',
] as const;

/** Returns a namespace, or undefined if it doesn't exist. */
export type FindNamespace = (name: string) => Stored<Namespace> | undefined;

/**
 * Rejects a new object with ApiError 404 if its namespace doesn't exist, or 403 if it's
 * terminating.
 * Upstream: apiserver pkg/admission/plugin/namespace/lifecycle/admission.go.
 */
export function requireNamespace(
  resource: GroupResource,
  { metadata = {} }: Unstructured,
  findNamespace: FindNamespace,
): void {
  const { namespace = 'default', name = '', generateName } = metadata;
  const stored = findNamespace(namespace);
  if (!stored) throw notFound(apiResources.namespaces, namespace);
  if (!stored.metadata.deletionTimestamp) return;
  const message = `unable to create new content in namespace ${namespace} because it is being terminated`;
  throw forbidden(resource, generateName || name, message);
}

/** The finalizer that stays in a namespace's `spec.finalizers` until the namespace is empty. */
export const namespaceFinalizer = 'kubernetes';

/**
 * The strategy for Namespaces. Adds a label with the name, for selectors, and the finalizer that
 * makes deletion wait for the contents.
 * Upstream: SetDefaults_Namespace, and PrepareForCreate in pkg/registry/core/namespace/strategy.go.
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
    if (old || finalizers.includes(namespaceFinalizer)) return object;
    return { ...object, spec: { finalizers: [...finalizers, namespaceFinalizer] } };
  },
  validate: (object, old) =>
    ((object as Namespace).spec?.finalizers ?? []).flatMap((name, i) =>
      validateFinalizerName(old ? `spec.finalizers[${i}]` : 'spec.finalizers', name),
    ),
};

function validateFinalizerName(path: string, name: string): FieldError[] {
  const errors = validateString(path, name, qualifiedName);
  if (name.includes('/') || [namespaceFinalizer, 'orphan', 'foregroundDeletion'].includes(name))
    return errors;
  const message = 'name is neither a standard finalizer name nor is it fully qualified';
  return [...errors, invalidValue(path, name, message)];
}
