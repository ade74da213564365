import {
  type ApiResource,
  type Client,
  type ClusterRole,
  deepEqual,
  forbidden,
  type PolicyRule,
  type ResourceRegistry,
  type RoleBinding,
  type RoleRef,
  type Unstructured,
  type User,
} from 'course/kit';
import type { Auth } from './auth.ts';
import { formatGoSlice, formatRules } from './format-rules.ts';
import { toRequestAttributes } from './request-attributes.ts';

/** The user who writes a role or binding, and the means to check their permissions. */
export interface Grantor {
  readonly user: User;
  readonly auth: Pick<Auth, 'authorize' | 'rulesFor' | 'missingRules'>;
  /** Used to look up the role that a binding refers to. */
  readonly client: Client;
}

const group = 'rbac.authorization.k8s.io';
const roleResources = ['roles', 'clusterroles'];
const bindingResources = ['rolebindings', 'clusterrolebindings'];

/** Every permission, since a role with an aggregation rule could collect any of them. */
const fullAuthority: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];

/**
 * Wraps the registry of roles or role bindings so that users can only grant permissions that they
 * already have. Other registries are returned unchanged.
 * Upstream: kubernetes pkg/registry/rbac/escalation_check.go, and storage.go in the policybased
 * directories next to it.
 */
export function preventEscalation(
  registry: ResourceRegistry,
  { group: resourceGroup, resource }: ApiResource,
  grantor: Grantor,
): ResourceRegistry {
  if (resourceGroup !== group || ![...roleResources, ...bindingResources].includes(resource))
    return registry;
  const check = roleResources.includes(resource) ? checkRole : checkBinding;
  return {
    get: (...args) => registry.get(...args),
    list: (...args) => registry.list(...args),
    watch: (...args) => registry.watch(...args),
    create(object) {
      check(grantor, resource, object);
      return registry.create(object);
    },
    update(object) {
      const { namespace = '', name = '' } = object.metadata ?? {};
      const old = registry.get(namespace, name);
      if (!isOnlyMutatingGcFields(old, object)) check(grantor, resource, object, old);
      return registry.update(object);
    },
    updateStatus: (object) => registry.updateStatus(object),
    delete: (...args) => registry.delete(...args),
  };
}

function checkRole(
  grantor: Grantor,
  resource: string,
  object: Unstructured,
  old?: Unstructured,
): void {
  const { rules = [], metadata } = object as ClusterRole;
  const { namespace = '', name = '' } = metadata ?? {};
  // A create request has no name in its URL, so `escalate` is checked without one.
  if (isAllowed(grantor, 'escalate', resource, namespace, old ? name : '')) return;
  confirmNoEscalation(grantor, resource, object, rules);
  if (!hasAggregationRule(object) && !hasAggregationRule(old)) return;
  if (grantor.auth.missingRules(grantor.user, namespace, fullAuthority).length > 0)
    throw forbidden(
      { group, resource },
      name,
      'must have cluster-admin privileges to use the aggregationRule',
    );
}

function checkBinding(grantor: Grantor, resource: string, object: Unstructured): void {
  const { roleRef, metadata } = object as unknown as RoleBinding;
  const { namespace = '' } = metadata ?? {};
  const roleResource = { ClusterRole: 'clusterroles', Role: 'roles' }[roleRef?.kind ?? ''];
  // Validation in the registry rejects this.
  if (!roleResource || !roleRef.name) return;
  if (isAllowed(grantor, 'bind', roleResource, namespace, roleRef.name)) return;
  confirmNoEscalation(grantor, resource, object, findRules(grantor.client, roleRef, namespace));
}

/** Returns the rules of the referenced role. Throws ApiError 404 if it doesn't exist. */
function findRules(client: Client, { kind, name }: RoleRef, namespace: string): PolicyRule[] {
  const role =
    kind === 'Role' ? client.get('roles', namespace, name) : client.get('clusterroles', '', name);
  return role.rules ?? [];
}

function isAllowed(
  { user, auth }: Grantor,
  verb: string,
  resource: string,
  namespace: string,
  name: string,
): boolean {
  const access = { verb, group, resource, namespace, name };
  return auth.authorize(toRequestAttributes(user, access)).allowed;
}

/**
 * Throws ApiError 403 listing any permissions that the user lacks.
 * Upstream: ConfirmNoEscalation in validation/rule.go.
 */
function confirmNoEscalation(
  { user, auth }: Grantor,
  resource: string,
  { metadata }: Unstructured,
  rules: readonly PolicyRule[],
): void {
  const { namespace = '', name = '' } = metadata ?? {};
  const missing = auth.missingRules(user, namespace, rules);
  if (missing.length === 0) return;
  // Reports roles that the user's own bindings refer to but that no longer exist.
  const resolutionError = auth
    .rulesFor(user, namespace)
    .evaluationError?.replaceAll('role.rbac', 'roles.rbac');
  throw forbidden(
    { group, resource },
    name,
    `user ${JSON.stringify(user.name)} (groups=${formatGoSlice(user.groups)}) is attempting to grant RBAC permissions not currently held:\n` +
      `${formatRules(missing)}${resolutionError ? `; resolution errors: [${resolutionError}]` : ''}`,
  );
}

function hasAggregationRule(role: Unstructured | undefined): boolean {
  const { aggregationRule } = (role ?? {}) as ClusterRole;
  return (aggregationRule?.clusterRoleSelectors ?? []).length > 0;
}

/**
 * Returns true if an update only changes fields that the garbage collector writes before a
 * deletion.
 * Upstream: pkg/registry/rbac/helpers.go.
 */
function isOnlyMutatingGcFields(old: Unstructured, object: Unstructured): boolean {
  const { ownerReferences, finalizers, managedFields } = old.metadata ?? {};
  const { kind, apiVersion } = old;
  const metadata = { ...object.metadata, ownerReferences, finalizers, managedFields };
  return deepEqual({ ...object, kind, apiVersion, metadata }, old);
}
