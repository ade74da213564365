import type { FieldError, MatchResources, RuleWithOperations } from 'course/kit';
import { invalidValue, requiredValue, validateEnum, validateString } from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import { validateLabelSelector } from '../fields/selectors.ts';
import { pathSegment } from '../fields/text-formats.ts';
import { duplicateIf, invalidIf } from '../fields/validators.ts';

/**
 * Applies defaults to the criteria that select requests for a policy or binding.
 * Upstream: kubernetes pkg/apis/admissionregistration/v1/defaults.go.
 */
export function defaultMatchResources(matchResources: MatchResources): MatchResources {
  const defaultRules = <Rule>(rules: readonly Rule[]) =>
    rules.map((rule) => ({ scope: '*', ...rule }));
  const { resourceRules, excludeResourceRules } = matchResources;
  return {
    matchPolicy: 'Equivalent',
    namespaceSelector: {},
    objectSelector: {},
    ...matchResources,
    ...(resourceRules && { resourceRules: defaultRules(resourceRules) }),
    ...(excludeResourceRules && { excludeResourceRules: defaultRules(excludeResourceRules) }),
  };
}

/**
 * Validates the criteria that select requests for an admission policy or binding.
 * Upstream: kubernetes pkg/apis/admissionregistration/validation/validation.go,
 * validateMatchResources.
 */
export function validateMatchResources(
  field: string,
  { matchPolicy, namespaceSelector, objectSelector, ...rules }: MatchResources = {},
): FieldError[] {
  return [
    ...validateEnum(`${field}.matchPolicy`, matchPolicy, ['Equivalent', 'Exact']),
    ...validateLabelSelector(`${field}.namespaceSelector`, namespaceSelector),
    ...validateLabelSelector(`${field}.objectSelector`, objectSelector),
    ...(['resourceRules', 'excludeResourceRules'] as const).flatMap((list) =>
      (rules[list] ?? []).flatMap((rule, i) => [
        ...validateResourceNames(`${field}.${list}[${i}].resourceNames`, rule.resourceNames),
        ...validateRuleWithOperations(`${field}.${list}[${i}]`, rule as RuleWithOperations),
      ]),
    ),
  ];
}

function validateResourceNames(field: string, names: readonly string[] = []): FieldError[] {
  return names.flatMap((name, i) => [
    ...validateString(`${field}[${i}]`, name, pathSegment),
    ...duplicateIf(names.indexOf(name) < i, `${field}[${i}]`, name),
  ]);
}

const supportedOperations = enums['v1.OperationType'];

/**
 * Validates a rule of a policy or webhook.
 * Upstream: validateRuleWithOperations in the same file as validateMatchResources.
 */
export function validateRuleWithOperations(field: string, rule: RuleWithOperations): FieldError[] {
  const {
    operations: ruleOperations = [],
    apiGroups = [],
    apiVersions = [],
    resources = [],
    scope,
  } = rule;
  return [
    ...validateWildcardList(`${field}.operations`, ruleOperations, 'operations'),
    ...ruleOperations.flatMap((each, i) =>
      validateEnum(`${field}.operations[${i}]`, each, supportedOperations),
    ),
    ...validateWildcardList(`${field}.apiGroups`, apiGroups, 'API groups'),
    ...validateWildcardList(`${field}.apiVersions`, apiVersions, 'API versions'),
    ...apiVersions.flatMap((each, i) => (each ? [] : requiredValue(`${field}.apiVersions[${i}]`))),
    ...validateRuleResources(`${field}.resources`, resources),
    ...validateEnum(`${field}.scope`, scope, ['*', 'Cluster', 'Namespaced']),
  ];
}

function validateWildcardList(field: string, list: readonly string[], noun: string): FieldError[] {
  if (list.length === 0) return [requiredValue(field)];
  if (list.length === 1 || !list.includes('*')) return [];
  return [invalidValue(field, list, `if '*' is present, must not specify other ${noun}`)];
}

function validateRuleResources(field: string, resources: readonly string[]): FieldError[] {
  if (resources.length === 0) return [requiredValue(field)];
  const entryErrors = resources.flatMap((resource, i) => {
    if (!resource) return requiredValue(`${field}[${i}]`);
    const [baseResource, subresource] = resource.split('/');
    const wildcards = subresource === undefined ? [] : [`${baseResource}/*`, `*/${subresource}`];
    return wildcards
      .filter((other) => resources.slice(0, i).includes(other))
      .map((other) =>
        invalidValue(
          `${field}[${i}]`,
          resource,
          `if '${other}' is present, must not specify ${resource}`,
        ),
      );
  });
  // Upstream only considers the last resource without a subresource, so it accepts `[pods, '*']`.
  const last = resources.findLast((resource) => resource && !resource.includes('/'));
  return [
    ...entryErrors,
    ...invalidIf(
      resources.includes('*/*') && resources.length > 1,
      field,
      resources,
      "if '*/*' is present, must not specify other resources",
    ),
    ...invalidIf(
      resources.includes('*') && last !== '*',
      field,
      resources,
      "if '*' is present, must not specify other resources without subresources",
    ),
  ];
}
