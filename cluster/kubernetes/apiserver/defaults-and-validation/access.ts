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
import { checkEach, checkOptionalText, checkRequiredText, errorIf } from './fields/rule-lists.ts';
import { checkSelector } from './fields/selectors.ts';
import { dnsSubdomain, pathSegment } from './fields/text-formats.ts';

const group = 'rbac.authorization.k8s.io';

/** Where a role or a binding counts. */
type Scope = 'namespace' | 'cluster';

/** Upstream: kubernetes pkg/apis/rbac/validation/validation.go, ValidateRole and ValidateClusterRole. */
export const roleStrategy = (scope: Scope): Partial<ResourceStrategy> => ({
  validate(object) {
    const { rules, aggregationRule } = object as ClusterRole;
    const field = 'aggregationRule.clusterRoleSelectors';
    const selectors = aggregationRule?.clusterRoleSelectors;
    const why = 'at least one clusterRoleSelector required if aggregationRule is non-nil';
    return [
      ...checkEach('rules', rules, (at, rule) => checkRule(at, rule, scope)),
      ...errorIf(aggregationRule && !selectors?.length, requiredValue(field, why)),
      ...checkEach(field, selectors, (at, selector) => checkAggregated(at, selector)),
    ];
  },
});

/** Upstream: kubernetes pkg/apis/rbac/v1/defaults.go, ValidateRoleBinding and ValidateClusterRoleBinding. */
export const bindingStrategy = (scope: Scope): Partial<ResourceStrategy> => ({
  default(object) {
    const { subjects, roleRef, ...binding } = object as unknown as RoleBinding;
    return {
      ...binding,
      ...(subjects && { subjects: subjects.map(fillSubject) }),
      roleRef: { ...roleRef, apiGroup: roleRef?.apiGroup ?? group },
    };
  },
  validate(object, old) {
    const { roleRef, subjects } = object as unknown as RoleBinding;
    const before = (old as RoleBinding | undefined)?.roleRef;
    const kinds = scope === 'cluster' ? ['ClusterRole'] : ['Role', 'ClusterRole'];
    const shown = {
      APIGroup: roleRef.apiGroup,
      Kind: roleRef.kind ?? '',
      Name: roleRef.name ?? '',
    };
    return [
      ...validateEnum('roleRef.apiGroup', roleRef.apiGroup, [group]),
      ...validateEnum('roleRef.kind', roleRef.kind ?? '', kinds),
      ...checkRequiredText('roleRef.name', roleRef.name, pathSegment),
      ...checkEach('subjects', subjects, (field, subject) => checkSubject(field, subject, scope)),
      ...errorIf(
        before && !deepEqual(roleRef, before),
        invalidValue('roleRef', shown, 'cannot change roleRef'),
      ),
    ];
  },
});

function checkAggregated(field: string, selector: Parameters<typeof checkSelector>[1]) {
  const errors = checkSelector(field, selector);
  return [...errors, ...errorIf(errors[0], invalidValue(field, null, 'invalid label selector.'))];
}

function checkRule(field: string, rule: PolicyRule, scope: Scope): FieldError[] {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [] } = rule;
  const { nonResourceURLs: urls = [] } = rule;
  const missing = (name: string, why: string) => requiredValue(`${field}.${name}`, why);
  const misplaced = (why: string) => invalidValue(`${field}.nonResourceURLs`, urls, why);
  const hasUrls = urls.length > 0;
  return [
    ...errorIf(verbs.length === 0, missing('verbs', 'verbs must contain at least one value')),
    ...errorIf(
      hasUrls && scope === 'namespace',
      misplaced('namespaced rules cannot apply to non-resource URLs'),
    ),
    ...errorIf(
      hasUrls && apiGroups.length + resources.length + resourceNames.length > 0,
      misplaced('rules cannot apply to both regular resources and non-resource URLs'),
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
  ['User', group],
  ['Group', group],
]);

function fillSubject(subject: Subject): Subject {
  const apiGroup = subjectGroups.get(subject.kind);
  return apiGroup ? { apiGroup, ...subject } : subject;
}

function checkSubject(field: string, subject: Subject, scope: Scope): FieldError[] {
  const { kind = '', name, namespace, apiGroup = '' } = subject;
  const isAccount = kind === 'ServiceAccount';
  return [
    ...checkRequiredText(`${field}.name`, name),
    ...validateEnum(`${field}.kind`, kind, [...subjectGroups.keys()]),
    ...(isAccount ? checkOptionalText(`${field}.name`, name, dnsSubdomain) : []),
    ...validateEnum(`${field}.apiGroup`, apiGroup, [subjectGroups.get(kind) ?? apiGroup]),
    ...errorIf(isAccount && scope === 'cluster' && !namespace, requiredValue(`${field}.namespace`)),
  ];
}
