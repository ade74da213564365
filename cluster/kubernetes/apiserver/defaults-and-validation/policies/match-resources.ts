import type { FieldError, MatchResources, RuleWithOperations } from 'course/kit';
import {
  duplicateValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import { checkSelector } from '../fields/selectors.ts';
import { pathSegment } from '../fields/text-formats.ts';

/** What a policy or binding says about requests, with what it leaves out. Upstream: kubernetes pkg/apis/admissionregistration/v1/defaults.go. */
export function fillMatchResources(given: MatchResources): MatchResources {
  const fillRules = <Rule>(rules: readonly Rule[]) =>
    rules.map((rule) => ({ scope: '*', ...rule }));
  const { resourceRules, excludeResourceRules } = given;
  return {
    matchPolicy: 'Equivalent',
    namespaceSelector: {},
    objectSelector: {},
    ...given,
    ...(resourceRules && { resourceRules: fillRules(resourceRules) }),
    ...(excludeResourceRules && { excludeResourceRules: fillRules(excludeResourceRules) }),
  };
}

/** Upstream: kubernetes pkg/apis/admissionregistration/validation/validation.go, validateMatchResources. */
export function checkMatchResources(
  field: string,
  { matchPolicy, namespaceSelector, objectSelector, ...rules }: MatchResources = {},
): FieldError[] {
  return [
    ...validateEnum(`${field}.matchPolicy`, matchPolicy, ['Equivalent', 'Exact']),
    ...checkSelector(`${field}.namespaceSelector`, namespaceSelector),
    ...checkSelector(`${field}.objectSelector`, objectSelector),
    ...(['resourceRules', 'excludeResourceRules'] as const).flatMap((list) =>
      (rules[list] ?? []).flatMap((rule, i) => [
        ...checkNames(`${field}.${list}[${i}].resourceNames`, rule.resourceNames),
        ...checkRule(`${field}.${list}[${i}]`, rule as RuleWithOperations),
      ]),
    ),
  ];
}

function checkNames(field: string, names: readonly string[] = []): FieldError[] {
  return names.flatMap((name, i) => [
    ...validateString(`${field}[${i}]`, name, pathSegment),
    ...(names.indexOf(name) < i ? [duplicateValue(`${field}[${i}]`, name)] : []),
  ]);
}

const operations = enums['v1.OperationType'];

/** What is wrong with a rule of a policy or webhook. Upstream: validateRuleWithOperations in the same file. */
export function checkRule(field: string, rule: RuleWithOperations): FieldError[] {
  const { operations: named = [], apiGroups = [], apiVersions = [], resources = [], scope } = rule;
  return [
    ...checkList(`${field}.operations`, named, 'operations'),
    ...named.flatMap((each, i) => validateEnum(`${field}.operations[${i}]`, each, operations)),
    ...checkList(`${field}.apiGroups`, apiGroups, 'API groups'),
    ...checkList(`${field}.apiVersions`, apiVersions, 'API versions'),
    ...apiVersions.flatMap((each, i) => (each ? [] : requiredValue(`${field}.apiVersions[${i}]`))),
    ...checkResources(`${field}.resources`, resources),
    ...validateEnum(`${field}.scope`, scope, ['*', 'Cluster', 'Namespaced']),
  ];
}

function checkList(field: string, list: readonly string[], noun: string): FieldError[] {
  if (list.length === 0) return [requiredValue(field)];
  if (list.length === 1 || !list.includes('*')) return [];
  return [invalidValue(field, list, `if '*' is present, must not specify other ${noun}`)];
}

function checkResources(field: string, resources: readonly string[]): FieldError[] {
  if (resources.length === 0) return [requiredValue(field)];
  const ofEach = resources.flatMap((each, i) => {
    if (!each) return requiredValue(`${field}[${i}]`);
    const [own, below] = each.split('/');
    const wider = below === undefined ? [] : [`${own}/*`, `*/${below}`];
    return wider
      .filter((other) => resources.slice(0, i).includes(other))
      .map((other) =>
        invalidValue(`${field}[${i}]`, each, `if '${other}' is present, must not specify ${each}`),
      );
  });
  // The real server looks only at the last resource without a subresource, so it takes `[pods, '*']`.
  const last = resources.findLast((each) => each && !each.includes('/'));
  const rules = [
    [
      resources.includes('*/*') && resources.length > 1,
      "if '*/*' is present, must not specify other resources",
    ],
    [
      resources.includes('*') && last !== '*',
      "if '*' is present, must not specify other resources without subresources",
    ],
  ] as const;
  return [
    ...ofEach,
    ...rules.flatMap(([isBroken, text]) => (isBroken ? invalidValue(field, resources, text) : [])),
  ];
}
