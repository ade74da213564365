import {
  allowsPath,
  type ClusterRole,
  type ClusterRoleBinding,
  type Decision,
  explainDecision,
  findUncoveredRules,
  type Lister,
  listRules,
  type PolicyRule,
  type RequestAttributes,
  type RequestInfo,
  type Role,
  type RoleBinding,
  type RoleGrant,
  type RoleRef,
  rulesOf,
  type Subject,
  type SubjectRulesReviewStatus,
  type User,
} from 'course/kit';

/** Where the authorizer looks things up: caches of the four kinds, which are kept up to date for you. */
export interface RbacListers {
  readonly roles: Lister<Role>;
  readonly clusterRoles: Lister<ClusterRole>;
  readonly roleBindings: Lister<RoleBinding>;
  readonly clusterRoleBindings: Lister<ClusterRoleBinding>;
}

/**
 * Returns whether this rule, on its own, allows the request.
 *
 * Upstream: pkg/apis/rbac/v1/evaluation_helpers.go and RuleAllows in plugin/pkg/auth/authorizer/rbac/rbac.go.
 */
export function ruleAllows(rule: PolicyRule, request: RequestInfo): boolean {
  // Provided: non-resource requests, such as /healthz.
  if (!request.isResourceRequest) return allowsPath(rule, request);
  const { verb, apiGroup, resource, subresource, name } = request;
  const { verbs, apiGroups, resources, resourceNames = [] } = rule;
  const fitting = subresource ? [`${resource}/${subresource}`, `*/${subresource}`] : [resource];
  return (
    listed(verbs, verb) &&
    listed(apiGroups, apiGroup) &&
    fitting.some((each) => listed(resources, each)) &&
    (resourceNames.length === 0 || resourceNames.includes(name))
  );
}

function listed(entries: readonly string[] = [], wanted: string): boolean {
  return entries.includes('*') || entries.includes(wanted);
}

/**
 * Returns whether a binding's subject matches the user.
 * `bindingNamespace` is a RoleBinding's namespace, or '' for a ClusterRoleBinding.
 *
 * Upstream: appliesToUser in pkg/registry/rbac/validation/rule.go.
 */
export function subjectMatches(subject: Subject, user: User, bindingNamespace: string): boolean {
  const { kind, name } = subject;
  if (kind === 'User') return user.name === name;
  if (kind === 'Group') return user.groups.includes(name);
  const namespace = subject.namespace || bindingNamespace;
  if (kind !== 'ServiceAccount' || namespace === '') return false;
  return user.name === `system:serviceaccount:${namespace}:${name}`;
}

/** Role-based access control. Its `authorize` method implements the kit's Authorizer and never throws. */
export class RbacAuthorizer {
  readonly #listers: RbacListers;

  constructor(listers: RbacListers) {
    this.#listers = listers;
  }

  /**
   * Returns every binding that applies to the user in this namespace, along with its role. '' means no namespace.
   *
   * Upstream: VisitRulesFor in pkg/registry/rbac/validation/rule.go.
   */
  #grantsOf(user: User, namespace: string): RoleGrant[] {
    const { roleBindings, clusterRoleBindings } = this.#listers;
    const local = namespace === '' ? [] : roleBindings.list(namespace);
    return [...clusterRoleBindings.list(), ...local].flatMap((binding) => {
      const home = binding.metadata.namespace ?? '';
      const subject = binding.subjects?.find((each) => subjectMatches(each, user, home));
      return subject ? [{ binding, subject, role: this.#findRole(binding.roleRef, home) }] : [];
    });
  }

  #findRole({ kind, name }: RoleRef, home: string): Role | ClusterRole | undefined {
    const { roles, clusterRoles } = this.#listers;
    if (kind === 'ClusterRole') return clusterRoles.get('', name);
    return kind === 'Role' ? roles.get(home, name) : undefined;
  }

  /**
   * Decides whether the request is allowed. `reason` names the binding that allows it, or any problem with the user's bindings.
   *
   * Upstream: RBACAuthorizer.Authorize in plugin/pkg/auth/authorizer/rbac/rbac.go.
   */
  authorize(attributes: RequestAttributes): Decision {
    const grants = this.#grantsOf(attributes.user, attributes.namespace);
    // There are no deny rules, so the first rule that allows the request wins.
    const allowing = grants.find((grant) =>
      rulesOf([grant]).some((rule) => ruleAllows(rule, attributes)),
    );
    return { allowed: allowing !== undefined, reason: explainDecision(grants, allowing) };
  }

  /** Provided: everything the user may do in a namespace, as printed by `kubectl auth can-i --list`. */
  rulesFor(user: User, namespace: string): SubjectRulesReviewStatus {
    return listRules(this.#grantsOf(user, namespace));
  }

  /**
   * Provided: the permissions that the user would grant without holding them, by writing or binding a role with these rules
   * in the namespace. If there are none, the user may write or bind the role.
   *
   * Upstream: ConfirmNoEscalation in pkg/registry/rbac/validation/rule.go.
   */
  missingRules(user: User, namespace: string, rules: readonly PolicyRule[]): PolicyRule[] {
    if (user.groups.includes('system:masters')) return [];
    return uncoveredRules(rulesOf(this.#grantsOf(user, namespace)), rules);
  }
}

/** Provided: the individual permissions in `wanted` that no rule in `owned` covers. */
export function uncoveredRules(
  owned: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
): PolicyRule[] {
  return findUncoveredRules(owned, wanted, ruleAllows);
}
