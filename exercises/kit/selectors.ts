import { anyObject, signature, someOf } from './arguments/shape.ts';
import type { LabelSelector, LabelSelectorRequirement, StringMap } from './kubernetes.ts';

/**
 * Reports whether labels match a selector object, such as `spec.selector` or `namespaceSelector`.
 * An undefined selector matches nothing, and an empty one (`{}`) matches everything. Throws Error
 * if the selector is invalid. You implement one in apiserver/label-selectors, and later components
 * receive it.
 * Upstream: apimachinery pkg/apis/meta/v1/helpers.go, LabelSelectorAsSelector.
 */
export type LabelSelectorMatcher = (
  selector: LabelSelector | undefined,
  labels: StringMap | undefined,
) => boolean;

/**
 * Reports whether labels match a selector. Throws Error for an unknown operator, for In or NotIn
 * without values, and for Exists or DoesNotExist with values. It doesn't validate keys or values,
 * because the apiserver already has.
 *
 * It's in the kit because some components call it for every Pod, and calling another component's
 * function would be too slow.
 */
export const matchesLabelSelector: LabelSelectorMatcher = (selector, labels = {}) => {
  if (!selector) return false;
  checkMatch(selector, labels);
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const equal = Object.entries(matchLabels).map(
    ([key, value]) => labelValue(labels, key) === value,
  );
  const held = matchExpressions.map((requirement) => isRequirementMet(requirement, labels));
  return [...equal, ...held].every(Boolean);
};

const checkMatch = signature('matchesLabelSelector', {
  selector: someOf("{ matchLabels: { app: 'web' } }", 'matchLabels', 'matchExpressions'),
  'labels?': anyObject,
});

function isRequirementMet(requirement: LabelSelectorRequirement, labels: StringMap): boolean {
  const { key, operator, values = [] } = requirement;
  const value = labelValue(labels, key);
  checkValues(operator, values);
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    default:
      throw new Error(`"${operator}" is not a valid label selector operator`);
  }
}

function checkValues(operator: string, values: readonly string[]): void {
  const wanted = operator === 'In' || operator === 'NotIn';
  if (wanted && values.length === 0) throw new Error(`The operator ${operator} needs values`);
  if (!wanted && values.length > 0) throw new Error(`The operator ${operator} takes no values`);
}

function labelValue(labels: StringMap, key: string): string | undefined {
  return Object.hasOwn(labels, key) ? labels[key] : undefined;
}
