import type { FieldError, MatchResources, RuleWithOperations } from 'course/kit';
import { checkChoice, requiredValue } from '#apimachinery';
import { checkSelector } from '../fields/selectors.ts';

/** What a policy or binding says about requests, with what it leaves out. Settled by kubernetes pkg/apis/admissionregistration/v1/defaults.go. */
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

/** Settled by kubernetes pkg/apis/admissionregistration/validation/validation.go, validateMatchResources. */
export function checkMatchResources(
  field: string,
  { matchPolicy, namespaceSelector, objectSelector, ...rules }: MatchResources = {},
): FieldError[] {
  return [
    ...checkChoice(`${field}.matchPolicy`, matchPolicy, ['Equivalent', 'Exact']),
    ...checkSelector(`${field}.namespaceSelector`, namespaceSelector),
    ...checkSelector(`${field}.objectSelector`, objectSelector),
    ...(['resourceRules', 'excludeResourceRules'] as const).flatMap((list) =>
      (rules[list] ?? []).flatMap((rule, i) =>
        checkRule(`${field}.${list}[${i}]`, rule as RuleWithOperations),
      ),
    ),
  ];
}

const operations = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'];

/** What is wrong with a rule of a policy or webhook. */
export function checkRule(field: string, rule: RuleWithOperations): FieldError[] {
  const lists = ['operations', 'apiGroups', 'apiVersions', 'resources'] as const;
  return [
    ...lists.flatMap((name) => (rule[name]?.length ? [] : [requiredValue(`${field}.${name}`)])),
    ...(rule.operations ?? []).flatMap((each, i) =>
      checkChoice(`${field}.operations[${i}]`, each, operations),
    ),
  ];
}
