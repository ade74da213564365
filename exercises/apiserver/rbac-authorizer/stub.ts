import {
  allowsPath,
  type ClusterRole,
  type ClusterRoleBinding,
  type Decision,
  explainDecision,
  findUncoveredRules,
  type Lister,
  listRules,
  NotImplemented,
  type PolicyRule,
  type RequestAttributes,
  type RequestInfo,
  type Role,
  type RoleBinding,
  type RoleGrant,
  rulesOf,
  type Subject,
  type SubjectRulesReviewStatus,
  type User,
} from 'course/kit';

/** Where the authorizer looks things up: caches of the four kinds, kept fresh by others. */
export interface RbacListers {
  readonly roles: Lister<Role>;
  readonly clusterRoles: Lister<ClusterRole>;
  readonly roleBindings: Lister<RoleBinding>;
  readonly clusterRoleBindings: Lister<ClusterRoleBinding>;
}

/**
 * Does this rule, by itself, allow the request?
 *
 * Upstream: pkg/apis/rbac/v1/evaluation_helpers.go and RuleAllows in plugin/pkg/auth/authorizer/rbac/rbac.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/apis/rbac/v1/evaluation_helpers.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/plugin/pkg/auth/authorizer/rbac/rbac.go
 */
export function ruleAllows(rule: PolicyRule, request: RequestInfo): boolean {
  // Given: a request for a path, such as /healthz.
  if (!request.isResourceRequest) return allowsPath(rule, request);
  // TODO step 1, Resources (rules 1 to 5).
  throw new NotImplemented('step 1: ruleAllows');
}

/**
 * Is the user meant by this subject of a binding?
 * `bindingNamespace` is the namespace of a RoleBinding, '' for a ClusterRoleBinding.
 *
 * Upstream: appliesToUser in pkg/registry/rbac/validation/rule.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/registry/rbac/validation/rule.go
 */
export function subjectMatches(subject: Subject, user: User, bindingNamespace: string): boolean {
  // TODO step 2, Subjects (rules 6 and 7).
  throw new NotImplemented('step 2: subjectMatches');
}

/** Role-based access control. Its `authorize` is an Authorizer of the kit: it never throws. */
export class RbacAuthorizer {
  readonly #listers: RbacListers;

  constructor(listers: RbacListers) {
    this.#listers = listers;
  }

  /**
   * Every binding that counts for this user in this namespace, with the role that it names. '' is no namespace.
   *
   * Upstream: VisitRulesFor in pkg/registry/rbac/validation/rule.go.
   * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/registry/rbac/validation/rule.go
   */
  #grantsOf(user: User, namespace: string): RoleGrant[] {
    // TODO step 3, Bindings (rules 8 and 9): the ClusterRoleBindings.
    // TODO step 4, Namespaces (rules 13 and 14): the RoleBindings, too.
    throw new NotImplemented('step 3: grantsOf');
  }

  /**
   * Can this user do this? `reason` says which binding allows it, or what is wrong with the user's bindings.
   *
   * Upstream: RBACAuthorizer.Authorize in plugin/pkg/auth/authorizer/rbac/rbac.go.
   * https://github.com/kubernetes/kubernetes/blob/v1.32.0/plugin/pkg/auth/authorizer/rbac/rbac.go
   */
  authorize(attributes: RequestAttributes): Decision {
    // TODO step 3, Bindings (rules 10 to 12).
    throw new NotImplemented('step 3: authorize');
  }

  /** Given: all that the user can do in a namespace. `kubectl auth can-i --list` prints it. */
  rulesFor(user: User, namespace: string): SubjectRulesReviewStatus {
    return listRules(this.#grantsOf(user, namespace));
  }

  /**
   * Given: what the user would give away without having it, by writing or binding a role with these rules in the namespace.
   * If it is empty, the user can write or bind the role.
   *
   * Upstream: ConfirmNoEscalation in pkg/registry/rbac/validation/rule.go.
   * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/registry/rbac/validation/rule.go
   */
  missingRules(user: User, namespace: string, rules: readonly PolicyRule[]): PolicyRule[] {
    if (user.groups.includes('system:masters')) return [];
    return uncoveredRules(rulesOf(this.#grantsOf(user, namespace)), rules);
  }
}

/** Given: the smallest pieces of `wanted` that no rule of `owned` covers. */
export function uncoveredRules(
  owned: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
): PolicyRule[] {
  return findUncoveredRules(owned, wanted, ruleAllows);
}
