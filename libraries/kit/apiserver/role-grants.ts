import type {
  ClusterRole,
  ClusterRoleBinding,
  PolicyRule,
  Role,
  RoleBinding,
  Subject,
  SubjectRulesReviewStatus,
} from '../kubernetes.ts';

/** A binding that applies to a user, and its role. */
export interface RoleGrant {
  readonly binding: RoleBinding | ClusterRoleBinding;
  /** The first of the binding's subjects that matches the user. */
  readonly subject: Subject;
  /** The role that the binding refers to, or undefined if it doesn't exist. */
  readonly role: Role | ClusterRole | undefined;
}

/**
 * Returns an authorizer's `reason`: the grant that allows the request, or else any problems with the user's grants. For
 * example: `RBAC: allowed by RoleBinding "read/dev" of Role "reader" to User "ann"`.
 * Upstream: kubernetes plugin/pkg/auth/authorizer/rbac/rbac.go, RBACAuthorizer.Authorize.
 */
export function explainDecision(
  grants: readonly RoleGrant[],
  allowing: RoleGrant | undefined,
): string {
  if (allowing) return `RBAC: allowed by ${describeGrant(allowing)}`;
  const problem = describeProblems(grants);
  return problem && `RBAC: ${problem}`;
}

/**
 * Returns the grants' rules as `kubectl auth can-i --list` prints them.
 * Upstream: RBACAuthorizer.RulesFor, in the same rbac.go.
 */
export function listRules(grants: readonly RoleGrant[]): SubjectRulesReviewStatus {
  const rules = rulesOf(grants);
  return {
    resourceRules: rules
      .filter(({ resources = [] }) => resources.length > 0)
      .map(({ verbs, apiGroups, resources, resourceNames }) => {
        return { verbs, apiGroups, resources, resourceNames };
      }),
    nonResourceRules: rules
      .filter(({ nonResourceURLs = [] }) => nonResourceURLs.length > 0)
      .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs })),
    incomplete: false,
    evaluationError: describeProblems(grants) || undefined,
  };
}

/** Returns the rules of all the granted roles. */
export function rulesOf(grants: readonly RoleGrant[]): PolicyRule[] {
  return grants.flatMap(({ role }) => role?.rules ?? []);
}

function describeGrant({ binding: { metadata, roleRef }, subject }: RoleGrant): string {
  const bindingNamespace = metadata?.namespace ?? '';
  const title = bindingNamespace
    ? `RoleBinding "${metadata?.name}/${bindingNamespace}"`
    : `ClusterRoleBinding "${metadata?.name}"`;
  const suffix =
    subject.kind === 'ServiceAccount' ? `/${subject.namespace || bindingNamespace}` : '';
  return `${title} of ${roleRef.kind} "${roleRef.name}" to ${subject.kind} "${subject.name}${suffix}"`;
}

/** Lists each distinct problem, in brackets if there are several. Returns '' if there are none. */
function describeProblems(grants: readonly RoleGrant[]): string {
  const missingRoles = grants.filter(({ role }) => role === undefined);
  const messages = [...new Set(missingRoles.map(({ binding }) => describeMissingRole(binding)))];
  return messages.length > 1 ? `[${messages.join(', ')}]` : messages.join();
}

function describeMissingRole({ roleRef: { kind, name } }: RoleGrant['binding']): string {
  return kind === 'Role' || kind === 'ClusterRole'
    ? `${kind.toLowerCase()}.rbac.authorization.k8s.io "${name}" not found`
    : `unsupported role reference kind: "${kind}"`;
}
