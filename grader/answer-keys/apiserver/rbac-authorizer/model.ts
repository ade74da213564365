import type { PolicyRule, RequestAttributes, RoleRef, Subject, User } from 'course/kit';
import type { RbacObjects } from './objects.ts';

// An independent model of RBAC that supplies the tests' expected results. It flattens all bindings
// into grants, turns each of a user's rules into a regular expression, and matches that against the
// request written as one line of text.

/** A rule, the subject it's granted to, and its scope: a namespace, or `*` for cluster-wide. */
interface Grant {
  readonly grantee: string;
  readonly scope: string;
  readonly rule: PolicyRule;
}

function listGrants(cluster: RbacObjects): Grant[] {
  const { clusterRoleBindings = [], roleBindings = [] } = cluster;
  const all = [
    ...clusterRoleBindings.map((binding) => ({ ...binding, scope: '*' })),
    ...roleBindings.map((binding) => ({ ...binding, scope: binding.metadata?.namespace ?? '' })),
  ];
  return all.flatMap(({ subjects = [], roleRef, scope }) =>
    rulesOf(cluster, roleRef, scope).flatMap((rule) =>
      subjects.map((each) => ({ grantee: formatSubject(each, scope), scope, rule })),
    ),
  );
}

function rulesOf(
  cluster: RbacObjects,
  { kind, name }: RoleRef,
  scope: string,
): readonly PolicyRule[] {
  const { roles = [], clusterRoles = [] } = cluster;
  const candidates = kind === 'ClusterRole' ? clusterRoles : kind === 'Role' ? roles : [];
  const roleNamespace = kind === 'Role' ? scope : undefined;
  const boundRole = candidates.find(
    ({ metadata }) => metadata?.name === name && metadata.namespace === roleNamespace,
  );
  return boundRole?.rules ?? [];
}

/** Formats a subject as `Kind name`. A service account becomes its equivalent user. */
function formatSubject({ kind, name, namespace }: Subject, scope: string): string {
  if (kind !== 'ServiceAccount') return `${kind} ${name}`;
  return `User system:serviceaccount:${namespace ?? scope}:${name}`;
}

function rulesOfUser(
  cluster: RbacObjects,
  { name, groups }: User,
  namespace: string,
): PolicyRule[] {
  const identities = [`User ${name}`, ...groups.map((group) => `Group ${group}`)];
  return listGrants(cluster)
    .filter(({ grantee }) => identities.includes(grantee))
    .filter(({ scope }) => scope === '*' || scope === namespace)
    .map(({ rule }) => rule);
}

/**
 * Builds a regex that matches any of the entries. `*` becomes the `any` pattern, and `*` before a
 * `/` matches one segment.
 */
function alternation(entries: readonly string[] = [], any = '.*'): string {
  const patterns = entries.map((text) => {
    if (text === '*') return any;
    return text.startsWith('*/') ? `[^/ ]*${escapeRegExp(text.slice(1))}` : escapeRegExp(text);
  });
  return `(${patterns.length > 0 ? patterns.join('|') : '(?!)'})`;
}

function escapeRegExp(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

/**
 * Builds a regex for the requests that a rule allows, written as
 * `resource verb group resource name` or `url verb path`.
 */
function ruleToRegExp({
  verbs,
  apiGroups,
  resources,
  resourceNames = [],
  nonResourceURLs,
}: PolicyRule) {
  const names = resourceNames.length > 0 ? `(${resourceNames.map(escapeRegExp).join('|')})` : '.*';
  const urls = (nonResourceURLs ?? []).map((url) =>
    url.endsWith('*') ? `${escapeRegExp(url.slice(0, -1))}.*` : escapeRegExp(url),
  );
  const verb = alternation(verbs, '[^ ]*');
  const target = `${alternation(apiGroups, '[^ ]*')} ${alternation(resources, '[^ ]*')} ${names}`;
  return new RegExp(`^(resource ${verb} ${target}|url ${verb} (${urls.join('|') || '(?!)'}))$`);
}

/** Returns the decision that the authorizer should make. */
export function isAllowed(cluster: RbacObjects, attributes: RequestAttributes): boolean {
  const { verb, apiGroup, resource, subresource, name, path } = attributes;
  const combined = subresource ? `${resource}/${subresource}` : resource;
  const text = attributes.isResourceRequest
    ? `resource ${verb} ${apiGroup} ${combined} ${name}`
    : `url ${verb} ${path}`;
  const rules = rulesOfUser(cluster, attributes.user, attributes.namespace);
  return rules.some((rule) => ruleToRegExp(rule).test(text));
}

/** Returns the rules that `rulesFor` should list, in the format of `formatRuleSet`. */
export function expectedRules(cluster: RbacObjects, user: User, namespace: string): string[] {
  const rules = rulesOfUser(cluster, user, namespace);
  return formatRuleSet([
    ...rules.filter((r) => r.resources?.length).map((r) => ({ ...r, nonResourceURLs: [] })),
    ...rules
      .filter((r) => r.nonResourceURLs?.length)
      .map(({ verbs, nonResourceURLs = [] }) => ({ verbs, nonResourceURLs })),
  ]);
}

/**
 * Splits `wanted` into single permissions and returns those that `owned` doesn't cover, as sorted
 * strings.
 */
export function uncoveredPermissions(
  owned: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
): string[] {
  const patterns = owned.map(ruleToRegExp);
  const permissions = wanted.flatMap((rule) =>
    rule.verbs.flatMap((verb) => [
      ...(rule.apiGroups ?? []).flatMap((group) =>
        (rule.resources ?? []).flatMap((resource) =>
          (rule.resourceNames?.length ? rule.resourceNames : ['']).map(
            (name) => `resource ${verb} ${group} ${resource} ${name}`,
          ),
        ),
      ),
      ...(rule.nonResourceURLs ?? []).map((url) => `url ${verb} ${url}`),
    ]),
  );
  return [...new Set(permissions)]
    .filter((permission) => !patterns.some((each) => each.test(permission)))
    .sort();
}

/**
 * Formats the single-permission rules from the code under test the same way as
 * `uncoveredPermissions`.
 */
export function formatPermissions(rules: readonly PolicyRule[]): string[] {
  const lines = rules.map(({ verbs, apiGroups, resources, resourceNames = [], ...rest }) =>
    rest.nonResourceURLs?.length
      ? `url ${verbs} ${rest.nonResourceURLs}`
      : `resource ${verbs} ${apiGroups} ${resources} ${resourceNames}`,
  );
  return [...new Set(lines)].sort();
}

/** Formats rules as sorted, unique strings. Missing and empty fields are treated alike. */
export function formatRuleSet(rules: readonly Partial<PolicyRule>[]): string[] {
  const parts = ['verbs', 'apiGroups', 'resources', 'resourceNames', 'nonResourceURLs'] as const;
  const lines = rules.map((rule) =>
    parts
      .filter((part) => rule[part]?.length)
      .map((part) => `${part}: ${rule[part]?.map((each) => each || "''").join(' ')}`)
      .join(', '),
  );
  return [...new Set(lines)].sort();
}
