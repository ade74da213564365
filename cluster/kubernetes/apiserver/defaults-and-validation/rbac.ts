import {
  type ClusterRole,
  deepEqual,
  type FieldError,
  type PolicyRule,
  type ResourceStrategy,
  type RoleBinding,
  type Subject,
} from 'course/kit';
import { invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { validateLabelSelector } from './fields/selectors.ts';
import { dnsSubdomain, pathSegment } from './fields/text-formats.ts';
import {
  errorIf,
  invalidIf,
  requiredIf,
  validateEach,
  validateOptionalString,
  validateRequiredString,
} from './fields/validators.ts';

const rbacGroup = 'rbac.authorization.k8s.io';

/** Whether a role or binding applies in one namespace or cluster-wide. */
type Scope = 'namespace' | 'cluster';

/**
 * Creates the strategy for Roles or ClusterRoles.
 * Upstream: kubernetes pkg/apis/rbac/validation/validation.go, ValidateRole and
 * ValidateClusterRole.
 */
export const roleStrategy = (scope: Scope): Partial<ResourceStrategy> => ({
  validate(object) {
    const { rules, aggregationRule } = object as ClusterRole;
    const path = 'aggregationRule.clusterRoleSelectors';
    const selectors = aggregationRule?.clusterRoleSelectors;
    const message = 'at least one clusterRoleSelector required if aggregationRule is non-nil';
    return [
      ...validateEach('rules', rules, (itemPath, rule) =>
        validatePolicyRule(itemPath, rule, scope),
      ),
      ...requiredIf(aggregationRule && !selectors?.length, path, message),
      ...validateEach(path, selectors, (itemPath, selector) =>
        validateAggregationSelector(itemPath, selector),
      ),
    ];
  },
});

/**
 * Creates the strategy for RoleBindings or ClusterRoleBindings.
 * Upstream: kubernetes pkg/apis/rbac/v1/defaults.go, ValidateRoleBinding and
 * ValidateClusterRoleBinding.
 */
export const roleBindingStrategy = (scope: Scope): Partial<ResourceStrategy> => ({
  default(object) {
    const { subjects, roleRef, ...binding } = object as unknown as RoleBinding;
    return {
      ...binding,
      ...(subjects && { subjects: subjects.map(defaultSubject) }),
      roleRef: { ...roleRef, apiGroup: roleRef?.apiGroup ?? rbacGroup },
    };
  },
  validate(object, old) {
    const { roleRef, subjects } = object as unknown as RoleBinding;
    const oldRoleRef = (old as RoleBinding | undefined)?.roleRef;
    const kinds = scope === 'cluster' ? ['ClusterRole'] : ['Role', 'ClusterRole'];
    const goRoleRef = {
      APIGroup: roleRef.apiGroup,
      Kind: roleRef.kind ?? '',
      Name: roleRef.name ?? '',
    };
    return [
      ...validateEnum('roleRef.apiGroup', roleRef.apiGroup, [rbacGroup]),
      ...validateEnum('roleRef.kind', roleRef.kind ?? '', kinds),
      ...validateRequiredString('roleRef.name', roleRef.name, pathSegment),
      ...validateEach('subjects', subjects, (path, subject) =>
        validateSubject(path, subject, scope),
      ),
      ...invalidIf(
        oldRoleRef && !deepEqual(roleRef, oldRoleRef),
        'roleRef',
        goRoleRef,
        'cannot change roleRef',
      ),
    ];
  },
});

function validateAggregationSelector(
  path: string,
  selector: Parameters<typeof validateLabelSelector>[1],
) {
  const errors = validateLabelSelector(path, selector);
  return [...errors, ...invalidIf(errors[0], path, null, 'invalid label selector.')];
}

function validatePolicyRule(path: string, rule: PolicyRule, scope: Scope): FieldError[] {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [] } = rule;
  const { nonResourceURLs: urls = [] } = rule;
  const missing = (name: string, message: string) => requiredValue(`${path}.${name}`, message);
  const invalidUrls = (message: string) => invalidValue(`${path}.nonResourceURLs`, urls, message);
  const hasUrls = urls.length > 0;
  return [
    ...errorIf(verbs.length === 0, missing('verbs', 'verbs must contain at least one value')),
    ...errorIf(
      hasUrls && scope === 'namespace',
      invalidUrls('namespaced rules cannot apply to non-resource URLs'),
    ),
    ...errorIf(
      hasUrls && apiGroups.length + resources.length + resourceNames.length > 0,
      invalidUrls('rules cannot apply to both regular resources and non-resource URLs'),
    ),
    ...errorIf(
      !hasUrls && apiGroups.length === 0,
      missing('apiGroups', 'resource rules must supply at least one api group'),
    ),
    ...errorIf(
      !hasUrls && resources.length === 0,
      missing('resources', 'resource rules must supply at least one resource'),
    ),
  ];
}

const subjectGroups: ReadonlyMap<string, string> = new Map([
  ['ServiceAccount', ''],
  ['User', rbacGroup],
  ['Group', rbacGroup],
]);

function defaultSubject(subject: Subject): Subject {
  const apiGroup = subjectGroups.get(subject.kind);
  return apiGroup ? { apiGroup, ...subject } : subject;
}

function validateSubject(path: string, subject: Subject, scope: Scope): FieldError[] {
  const { kind = '', name, namespace, apiGroup = '' } = subject;
  const isServiceAccount = kind === 'ServiceAccount';
  return [
    ...validateRequiredString(`${path}.name`, name),
    ...validateEnum(`${path}.kind`, kind, [...subjectGroups.keys()]),
    ...(isServiceAccount ? validateOptionalString(`${path}.name`, name, dnsSubdomain) : []),
    ...validateEnum(`${path}.apiGroup`, apiGroup, [subjectGroups.get(kind) ?? apiGroup]),
    ...requiredIf(isServiceAccount && scope === 'cluster' && !namespace, `${path}.namespace`),
  ];
}
