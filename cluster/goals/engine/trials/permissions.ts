// Checks permissions by querying the authorizer, so it doesn't matter which roles and bindings
// grant them.
import type { SelfSubjectRulesReview, SubjectAccessReview } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import type { GoalCluster } from '../goal-cluster.ts';

/**
 * A resource as written for `kubectl auth can-i`: `pods`, `pods/log`, `deployments.apps` or
 * `deployments.apps/scale`.
 */
type Resource = string;

/** One action that a user may perform. `*` matches all verbs or all resources. */
export interface Permission {
  readonly verb: string;
  readonly resource: Resource;
  /** If absent, it applies to all objects. */
  readonly name?: string;
  readonly namespace: string;
}

const reviewsUrl = '/apis/authorization.k8s.io/v1';
const apiVersion = 'authorization.k8s.io/v1';

/** Returns the user name of a ServiceAccount. */
export function serviceAccountUser(namespace: string, name: string): string {
  return `system:serviceaccount:${namespace}:${name}`;
}

/**
 * Returns whether the user has this permission. The namespace defaults to the goal's, and '' means
 * cluster-wide.
 */
export async function hasPermission(
  cluster: GoalCluster,
  user: string,
  {
    verb,
    resource: qualifiedResource,
    name,
    namespace = cluster.namespace,
  }: Omit<Permission, 'namespace'> & Partial<Permission>,
): Promise<boolean> {
  const [, resource, group = '', subresource] = /^([^./]+)(?:\.([^/]+))?(?:\/(.+))?$/.exec(
    qualifiedResource,
  )!;
  const resourceAttributes = { verb, group, resource, subresource, name, namespace };
  const spec = { user, groups: getImplicitGroups(user), resourceAttributes };
  const body = { apiVersion, kind: 'SubjectAccessReview', spec };
  const url = `${reviewsUrl}/subjectaccessreviews`;
  const review = await cluster.request<SubjectAccessReview>({ method: 'POST', url, body });
  return review?.status?.allowed === true;
}

/**
 * Reports the first permission that the user has, in any namespace, that `isAllowed` rejects.
 * `displayName` starts the message.
 */
export async function checkExcessPermissions(
  cluster: GoalCluster,
  user: string,
  displayName: string,
  isAllowed: (permission: Permission) => boolean,
): Promise<string | undefined> {
  const names = (await cluster.list('namespaces')).map(({ metadata }) => metadata.name);
  for (const namespace of new Set([cluster.namespace, ...names])) {
    const extra = (await listPermissions(cluster, user, namespace)).find(
      (permission) => !isAllowed(permission),
    );
    if (extra)
      return t('{user} has more permissions than necessary: {permission}.', {
        user: displayName,
        permission: formatPermission(extra),
      });
  }
  return undefined;
}

/**
 * Returns whether a permission is read-only and gives no access to Secrets or to the inside of a
 * Pod.
 */
export function isSafeReadOnly({ verb, resource }: Permission): boolean {
  const isSensitive = /^(\*|secrets)|\/(\*|exec|attach|portforward|proxy)$/.test(resource);
  return ['get', 'list', 'watch'].includes(verb) && !isSensitive;
}

function formatPermission({ verb, resource, name, namespace }: Permission): string {
  return name
    ? t('`{verb}` on `{resource}` named `{name}` in the namespace `{namespace}`', {
        verb,
        resource,
        name,
        namespace,
      })
    : t('`{verb}` on `{resource}` of any name in the namespace `{namespace}`', {
        verb,
        resource,
        namespace,
      });
}

/**
 * Lists a user's permissions, like `kubectl auth can-i --list --as`. Omits self-reviews, which
 * everyone may create.
 */
async function listPermissions(
  cluster: GoalCluster,
  user: string,
  namespace: string,
): Promise<Permission[]> {
  const review = await cluster.request<SelfSubjectRulesReview>({
    method: 'POST',
    url: `${reviewsUrl}/selfsubjectrulesreviews`,
    body: { apiVersion, kind: 'SelfSubjectRulesReview', spec: { namespace } },
    as: user,
  });
  return (review?.status?.resourceRules ?? []).flatMap((rule) => {
    const names = rule.resourceNames?.length ? rule.resourceNames : [undefined];
    const resources = (rule.resources ?? [])
      .filter((each) => !each.startsWith('selfsubject'))
      .flatMap((each) => (rule.apiGroups ?? []).map((group) => formatResource(each, group)));
    return resources.flatMap((resource) =>
      rule.verbs.flatMap((verb) => names.map((name) => ({ verb, resource, name, namespace }))),
    );
  });
}

function formatResource(resource: string, group: string): Resource {
  return group ? resource.replace(/^[^/]+/, `$&.${group}`) : resource;
}

/** Returns the groups that the apiserver adds for this user name. */
export function getImplicitGroups(user: string): string[] {
  const [, namespace] = /^system:serviceaccount:([^:]+):/.exec(user) ?? [];
  const accountGroups = namespace
    ? ['system:serviceaccounts', `system:serviceaccounts:${namespace}`]
    : [];
  return [...accountGroups, 'system:authenticated'];
}
