import {
  deepEqual,
  type FieldError,
  type PolicyRule,
  type ResourceStrategy,
  type RoleBinding,
  type Subject,
} from 'course/kit';
import { checkChoice, invalidValue, requiredValue } from '#apimachinery';

const group = 'rbac.authorization.k8s.io';

/** Settled by kubernetes pkg/apis/rbac/validation/validation.go, ValidatePolicyRule. */
export const roleStrategy: Partial<ResourceStrategy> = {
  validate: ({ rules }) =>
    ((rules as PolicyRule[] | undefined) ?? []).flatMap((rule, i) =>
      checkRule(`rules[${i}]`, rule),
    ),
};

/** Settled by kubernetes pkg/apis/rbac/v1/defaults.go and ValidateRoleBinding. */
export const bindingStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { subjects, roleRef, ...binding } = object as unknown as RoleBinding;
    return {
      ...binding,
      ...(subjects && { subjects: subjects.map(fillSubject) }),
      roleRef: { ...roleRef, apiGroup: roleRef?.apiGroup ?? group },
    };
  },
  validate(object, old) {
    const { roleRef, subjects = [] } = object as unknown as RoleBinding;
    const before = (old as RoleBinding | undefined)?.roleRef;
    const isSame = !before || deepEqual(roleRef, before);
    return [
      ...checkChoice('roleRef.kind', roleRef.kind ?? '', ['Role', 'ClusterRole']),
      ...(roleRef.name ? [] : [requiredValue('roleRef.name')]),
      ...subjects.flatMap((subject, i) => checkSubject(`subjects[${i}]`, subject)),
      ...(isSame ? [] : [invalidValue('roleRef', roleRef, 'cannot change roleRef')]),
    ];
  },
};

function checkRule(field: string, rule: PolicyRule): FieldError[] {
  const { verbs = [], apiGroups = [], resources = [], nonResourceURLs = [] } = rule;
  const missing = (name: string, why: string) => requiredValue(`${field}.${name}`, why);
  const wantsResources = nonResourceURLs.length === 0;
  return [
    ...(verbs.length > 0 ? [] : [missing('verbs', 'verbs must contain at least one value')]),
    ...(wantsResources && apiGroups.length === 0
      ? [missing('apiGroups', 'resource rules must supply at least one api group')]
      : []),
    ...(wantsResources && resources.length === 0
      ? [missing('resources', 'resource rules must supply at least one resource')]
      : []),
  ];
}

function fillSubject(subject: Subject): Subject {
  return subject.kind === 'ServiceAccount' ? subject : { apiGroup: group, ...subject };
}

function checkSubject(field: string, { kind, name, namespace }: Subject): FieldError[] {
  return [
    ...checkChoice(`${field}.kind`, kind ?? '', ['ServiceAccount', 'User', 'Group']),
    ...(name ? [] : [requiredValue(`${field}.name`)]),
    ...(kind === 'ServiceAccount' && !namespace ? [requiredValue(`${field}.namespace`)] : []),
  ];
}
