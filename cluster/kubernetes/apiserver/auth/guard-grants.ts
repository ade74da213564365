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
import { describeRules, inGo } from './describe-rules.ts';

/** Who wants to write, and what they can do already. */
export interface Grantor {
  readonly user: User;
  readonly guards: Pick<Auth, 'authorize' | 'rulesFor' | 'missingRules'>;
  /** Finds the roles that are bound. */
  readonly client: Client;
}

const group = 'rbac.authorization.k8s.io';
const roles = ['roles', 'clusterroles'];
const bindings = ['rolebindings', 'clusterrolebindings'];

/** Everything, which a role with an aggregation rule can gather. */
const everything: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];

/**
 * A registry in which people can only give rights that they have themselves. It matters for roles and their bindings.
 * Upstream: kubernetes pkg/registry/rbac/escalation_check.go, and storage.go in the folders policybased beside it.
 */
export function guardGrants(
  registry: ResourceRegistry,
  { group: ofResource, resource }: ApiResource,
  grantor: Grantor,
): ResourceRegistry {
  if (ofResource !== group || ![...roles, ...bindings].includes(resource)) return registry;
  const check = roles.includes(resource) ? checkRole : checkBinding;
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
      if (!isOnlyCleaned(old, object)) check(grantor, resource, object, old);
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
  // The URL of a new role does not say its name.
  if (isAllowed(grantor, 'escalate', resource, namespace, old ? name : '')) return;
  confirmRights(grantor, resource, object, rules);
  if (!gathersRules(object) && !gathersRules(old)) return;
  if (grantor.guards.missingRules(grantor.user, namespace, everything).length > 0)
    throw forbidden(
      { group, resource },
      name,
      'must have cluster-admin privileges to use the aggregationRule',
    );
}

function checkBinding(grantor: Grantor, resource: string, object: Unstructured): void {
  const { roleRef, metadata } = object as unknown as RoleBinding;
  const { namespace = '' } = metadata ?? {};
  const bound = { ClusterRole: 'clusterroles', Role: 'roles' }[roleRef?.kind ?? ''];
  // The registry refuses it.
  if (!bound || !roleRef.name) return;
  if (isAllowed(grantor, 'bind', bound, namespace, roleRef.name)) return;
  confirmRights(grantor, resource, object, findRules(grantor.client, roleRef, namespace));
}

/** Throws ApiError 404 if there is no such role. */
function findRules(client: Client, { kind, name }: RoleRef, namespace: string): PolicyRule[] {
  const role =
    kind === 'Role' ? client.get('roles', namespace, name) : client.get('clusterroles', '', name);
  return role.rules ?? [];
}

function isAllowed(
  { user, guards }: Grantor,
  verb: string,
  resource: string,
  namespace: string,
  name: string,
): boolean {
  const place = { apiPrefix: 'apis', apiGroup: group, apiVersion: '*', path: '', subresource: '' };
  const wish = { user, verb, resource, namespace, name, isResourceRequest: true };
  return guards.authorize({ ...place, ...wish }).allowed;
}

/** Throws ApiError 403 with the rights that the user lacks. Upstream: ConfirmNoEscalation in validation/rule.go. */
function confirmRights(
  { user, guards }: Grantor,
  resource: string,
  { metadata }: Unstructured,
  rules: readonly PolicyRule[],
): void {
  const { namespace = '', name = '' } = metadata ?? {};
  const missing = guards.missingRules(user, namespace, rules);
  if (missing.length === 0) return;
  // Roles that the user's own bindings name and that are gone.
  const problem = guards
    .rulesFor(user, namespace)
    .evaluationError?.replaceAll('role.rbac', 'roles.rbac');
  throw forbidden(
    { group, resource },
    name,
    `user ${JSON.stringify(user.name)} (groups=${inGo(user.groups)}) is attempting to grant RBAC permissions not currently held:\n` +
      `${describeRules(missing)}${problem ? `; resolution errors: [${problem}]` : ''}`,
  );
}

function gathersRules(role: Unstructured | undefined): boolean {
  const { aggregationRule } = (role ?? {}) as ClusterRole;
  return (aggregationRule?.clusterRoleSelectors ?? []).length > 0;
}

/** Whether only those fields differ that the garbage collector writes before it deletes something. Upstream: pkg/registry/rbac/helpers.go. */
function isOnlyCleaned(old: Unstructured, object: Unstructured): boolean {
  const { ownerReferences, finalizers, managedFields } = old.metadata ?? {};
  const { kind, apiVersion } = old;
  const metadata = { ...object.metadata, ownerReferences, finalizers, managedFields };
  return deepEqual({ ...object, kind, apiVersion, metadata }, old);
}
