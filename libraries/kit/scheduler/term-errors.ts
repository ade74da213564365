import { expressionError, objectOperators } from '../apiserver/selector-problems.ts';
import type { FieldError } from '../field-error.ts';
import type { NodeSelectorRequirement, NodeSelectorTerm } from '../kubernetes.ts';
import type { SelectorOperator } from '../labels.ts';

const operators = new Map<string, SelectorOperator>([
  ...objectOperators,
  ['Gt', 'gt'],
  ['Lt', 'lt'],
]);

/**
 * Validates a node selector term and returns one error for each invalid requirement. `path` is the term's field path. For
 * `nodeSelectorTerms[2]`, an error's field might be `nodeSelectorTerms[2].matchExpressions[0].key`.
 * Upstream: component-helpers scheduling/corev1/nodeaffinity/nodeaffinity.go, newNodeSelectorTerm.
 */
export function findTermErrors(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  path: string,
): FieldError[] {
  return [
    ...matchExpressions.map((each, i) =>
      expressionError(operators, each, `${path}.matchExpressions[${i}]`),
    ),
    ...matchFields.map((each, i) => validateFieldRequirement(each, `${path}.matchFields[${i}]`)),
  ].filter((error) => error !== undefined);
}

/** A node name may be longer than a label value, so this checks the number of names but not their format. */
function validateFieldRequirement(
  { operator, values = [] }: NodeSelectorRequirement,
  path: string,
): FieldError | undefined {
  if (operator !== 'In' && operator !== 'NotIn') {
    const detail = 'must be In or NotIn';
    return {
      type: 'FieldValueNotSupported',
      field: `${path}.operator`,
      badValue: operator,
      detail,
    };
  }
  if (values.length === 1) return undefined;
  return { type: 'FieldValueInvalid', field: `${path}.values`, detail: 'must have one element' };
}
