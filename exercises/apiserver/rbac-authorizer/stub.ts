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
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/apis/rbac/v1/evaluation_helpers.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/plugin/pkg/auth/authorizer/rbac/rbac.go
 */
export function ruleAllows(rule: PolicyRule, request: RequestInfo): boolean {
  // Provided: non-resource requests, such as /healthz.
  if (!request.isResourceRequest) return allowsPath(rule, request);
  // TODO step 1, Resources (rules 1 to 5).
  throw new NotImplemented('step 1: ruleAllows');
}

/**
 * Returns whether a binding's subject matches the user.
 * `bindingNamespace` is a RoleBinding's namespace, or '' for a ClusterRoleBinding.
 *
 * Upstream: appliesToUser in pkg/registry/rbac/validation/rule.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/registry/rbac/validation/rule.go
 */
export function subjectMatches(subject: Subject, user: User, bindingNamespace: string): boolean {
  // TODO step 2, Subjects (rules 6 and 7).
  throw new NotImplemented('step 2: subjectMatches');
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
   * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/registry/rbac/validation/rule.go
   */
  #grantsOf(user: User, namespace: string): RoleGrant[] {
    // TODO step 3, Bindings (rules 8 and 9): the ClusterRoleBindings.
    // TODO step 4, Namespaces (rules 13 and 14): add the RoleBindings.
    throw new NotImplemented('step 3: grantsOf');
  }

  /**
   * Decides whether the request is allowed. `reason` names the binding that allows it, or any problem with the user's bindings.
   *
   * Upstream: RBACAuthorizer.Authorize in plugin/pkg/auth/authorizer/rbac/rbac.go.
   * https://github.com/kubernetes/kubernetes/blob/v1.32.0/plugin/pkg/auth/authorizer/rbac/rbac.go
   */
  authorize(attributes: RequestAttributes): Decision {
    // TODO step 3, Bindings (rules 10 to 12).
    throw new NotImplemented('step 3: authorize');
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
   * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/registry/rbac/validation/rule.go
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
