import type {
  ClusterRole,
  ClusterRoleBinding,
  KubernetesObject,
  Lister,
  PolicyRule,
  RequestAttributes,
  RequestInfo,
  Role,
  RoleBinding,
  RoleRef,
  Stored,
  Subject,
  User,
} from 'course/kit';

/** The API group of roles and bindings. */
export const rbacGroup = 'rbac.authorization.k8s.io';

type RuleOverrides = Partial<Pick<PolicyRule, 'apiGroups' | 'resourceNames' | 'nonResourceURLs'>>;

const words = (text: string) => text.split(' ').filter((word) => word !== '');

/**
 * Builds a resource rule, as in `allow('get list', 'pods pods/log')`. The API group defaults to
 * core.
 */
export function allow(verbs: string, resources: string, overrides: RuleOverrides = {}): PolicyRule {
  return { verbs: words(verbs), resources: words(resources), apiGroups: [''], ...overrides };
}

/** Builds a non-resource rule, as in `allowPath('get', '/healthz /healthz/*')`. */
export function allowPath(verbs: string, urls: string): PolicyRule {
  return { verbs: words(verbs), nonResourceURLs: words(urls) };
}

/**
 * Builds a resource request, as in `request('get', 'pods/log', { name: 'web' })`. The API group
 * defaults to core.
 */
export function request(
  verb: string,
  fullResource: string,
  overrides: Partial<Pick<RequestInfo, 'apiGroup' | 'name' | 'namespace' | 'apiVersion'>> = {},
): RequestInfo {
  const [resource = '', subresource = ''] = fullResource.split('/');
  const info = { verb, apiGroup: '', resource, subresource, name: '', namespace: '', ...overrides };
  const apiPrefix = info.apiGroup === '' ? 'api' : 'apis';
  const apiVersion = overrides.apiVersion ?? 'v1';
  const path = pathOf({ ...info, apiVersion, apiPrefix });
  return { ...info, apiVersion, isResourceRequest: true, apiPrefix, path };
}

/**
 * Builds a request's URL path. A list or watch has the name in its query string, not in its path.
 */
function pathOf(info: Omit<RequestInfo, 'isResourceRequest' | 'path'>): string {
  const { verb, apiPrefix, apiGroup, apiVersion, namespace, resource, name, subresource } = info;
  const namespacePath = namespace ? `namespaces/${namespace}` : '';
  const object = ['list', 'watch'].includes(verb) ? '' : name;
  const parts = [apiPrefix, apiGroup, apiVersion, namespacePath, resource, object, subresource];
  return `/${parts.filter(Boolean).join('/')}`;
}

/** Builds a non-resource request, as in `pathRequest('get', '/healthz')`. */
export function pathRequest(verb: string, path: string): RequestInfo {
  const emptyFields = { apiPrefix: '', apiGroup: '', apiVersion: '', namespace: '', name: '' };
  return { verb, path, isResourceRequest: false, resource: '', subresource: '', ...emptyFields };
}

export function user(name: string, ...groups: string[]): User {
  return { name, groups, uid: '', extra: {} };
}

/** The default user in the tests. */
export const ann = user('ann', 'devs');

/**
 * Combines a user and a request. The most relevant fields come first, because failure messages
 * truncate long values.
 */
export function attributesFor(caller: User, info: RequestInfo): RequestAttributes {
  const { verb, path, resource, namespace, ...rest } = info;
  return info.isResourceRequest
    ? { verb, resource, namespace, user: caller, path, ...rest }
    : { verb, path, user: caller, resource, namespace, ...rest };
}

/**
 * Parses a subject: `User ann`, `Group devs`, `ServiceAccount builder` or
 * `ServiceAccount ci/builder`.
 */
export function subject(text: string): Subject {
  const [kind = '', full = ''] = text.split(' ');
  const [name = '', namespace] = full.split('/').reverse();
  return namespace !== undefined && kind === 'ServiceAccount'
    ? { kind, name, namespace }
    : { kind, name: full };
}

/** Parses a role reference: `Role reader` or `ClusterRole view`. */
function roleRef(text: string): RoleRef {
  const [kind = '', name = ''] = text.split(' ');
  return { kind, name, apiGroup: rbacGroup };
}

export function role(namespace: string, name: string, ...rules: PolicyRule[]): Role {
  return { metadata: { namespace, name }, rules };
}

export function clusterRole(name: string, ...rules: PolicyRule[]): ClusterRole {
  return { metadata: { name }, rules };
}

/**
 * Builds a RoleBinding, as in `roleBinding('dev', 'read', 'Role reader', 'User ann', 'Group
 * devs')`.
 */
export function roleBinding(
  namespace: string,
  name: string,
  ref: string,
  ...subjects: string[]
): RoleBinding {
  return {
    subjects: subjects.map(subject),
    roleRef: roleRef(ref),
    metadata: { namespace, name },
  };
}

export function clusterRoleBinding(
  name: string,
  ref: string,
  ...subjects: string[]
): ClusterRoleBinding {
  return { subjects: subjects.map(subject), roleRef: roleRef(ref), metadata: { name } };
}

/** A lister backed by an array. As in client-go, `list('')` lists all namespaces. */
export class FakeLister<T extends KubernetesObject> implements Lister<T> {
  #items: readonly T[];

  constructor(items: readonly T[]) {
    this.#items = items;
  }

  setItems(...items: T[]): void {
    this.#items = items;
  }

  get(namespace: string, name: string): Stored<T> | undefined {
    const found = this.#items.find(
      ({ metadata }) => metadata?.name === name && (metadata.namespace ?? '') === namespace,
    );
    return found as Stored<T> | undefined;
  }

  list(namespace?: string): Stored<T>[] {
    const all = this.#items.filter(
      ({ metadata }) => !namespace || metadata?.namespace === namespace,
    );
    return all as Stored<T>[];
  }
}

/** The RBAC objects in a test cluster. */
export interface RbacObjects {
  readonly roles?: Role[];
  readonly clusterRoles?: ClusterRole[];
  readonly roleBindings?: RoleBinding[];
  readonly clusterRoleBindings?: ClusterRoleBinding[];
}

/** Creates the four listers that the authorizer reads from. */
export function createListers(cluster: RbacObjects) {
  return {
    clusterRoleBindings: new FakeLister(cluster.clusterRoleBindings ?? []),
    roleBindings: new FakeLister(cluster.roleBindings ?? []),
    roles: new FakeLister(cluster.roles ?? []),
    clusterRoles: new FakeLister(cluster.clusterRoles ?? []),
  };
}
