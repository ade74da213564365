import { anyObject, signature, someOf } from './arguments/shape.ts';
import type { LabelSelector, LabelSelectorRequirement, StringMap } from './kubernetes.ts';

/**
 * Reports whether labels match a selector object (`spec.selector`, `namespaceSelector`). Undefined matches nothing, and
 * `{}` matches everything. Throws Error if it's invalid. You build one in apiserver/label-selectors for later components.
 * Upstream: apimachinery pkg/apis/meta/v1/helpers.go, LabelSelectorAsSelector.
 */
export type LabelSelectorMatcher = (
  selector: LabelSelector | undefined,
  labels: StringMap | undefined,
) => boolean;

/**
 * Reports whether labels match a selector. Throws Error for an unknown operator, In or NotIn without values, or Exists or
 * DoesNotExist with values. The apiserver validates keys and values, so this doesn't.
 * It's in the kit because some components call it for every Pod, and a cross-component call would be too slow.
 */
export const matchesLabelSelector: LabelSelectorMatcher = (selector, labels = {}) => {
  if (!selector) return false;
  checkArguments(selector, labels);
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const labelResults = Object.entries(matchLabels).map(
    ([key, value]) => labelValue(labels, key) === value,
  );
  const expressionResults = matchExpressions.map((requirement) =>
    isRequirementMet(requirement, labels),
  );
  return [...labelResults, ...expressionResults].every(Boolean);
};

const checkArguments = signature('matchesLabelSelector', {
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
  const needsValues = operator === 'In' || operator === 'NotIn';
  if (needsValues && values.length === 0) throw new Error(`The operator ${operator} needs values`);
  if (!needsValues && values.length > 0)
    throw new Error(`The operator ${operator} takes no values`);
}

function labelValue(labels: StringMap, key: string): string | undefined {
  return Object.hasOwn(labels, key) ? labels[key] : undefined;
}
