import type { FieldError } from 'course/kit';
import { forbiddenValue } from '#apimachinery';
import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import type { Schema } from '../schema.ts';
import { compileRule, listChildSchemas } from './compile-rule.ts';
import { estimateMaxCardinality } from './sizes.ts';

interface RuleCost {
  readonly field: string;
  readonly cost: number;
}

const ruleCostLimit = 10_000_000;
const schemaCostLimit = 100_000_000;
const contributedMessage =
  'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema';

/**
 * Rejects rules whose estimated cost exceeds the limit per rule or per schema.
 * Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go.
 */
export function validateRuleCosts(
  field: string,
  schema: Schema,
  compiler: ExpressionCompiler,
): FieldError[] {
  const costs = listCosts(field, schema, compiler, 1);
  const errors = costs
    .filter(({ cost }) => cost > ruleCostLimit)
    .map((each) => costExceededError(each, 'estimated rule cost', ruleCostLimit));
  const total = costs.reduce((sum, { cost }) => sum + cost, 0);
  if (total <= schemaCostLimit) return errors;
  const largest = costs
    .filter(({ cost }) => cost >= schemaCostLimit / 100)
    .sort((a, b) => b.cost - a.cost);
  return [
    ...errors,
    ...largest.slice(0, 4).map((each) => forbiddenValue(each.field, contributedMessage)),
    costExceededError(
      { field, cost: total },
      'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema',
      schemaCostLimit,
    ),
  ];
}

/**
 * Lists each rule's cost. `cardinality` is how many values of this schema an object can contain, or
 * NaN if an enclosing list or map is unbounded.
 */
function listCosts(
  field: string,
  schema: Schema,
  compiler: ExpressionCompiler,
  cardinality: number,
): RuleCost[] {
  const { items, maxItems, additionalProperties: additional, maxProperties } = schema;
  const maxEntryCount = items ? maxItems : typeof additional === 'object' ? maxProperties : 1;
  return [
    ...listChildSchemas(schema).flatMap(([path, each]) =>
      listCosts(`${field}.${path}`, each, compiler, cardinality * (maxEntryCount ?? Number.NaN)),
    ),
    ...(schema['x-kubernetes-validations'] ?? []).map((rule, i) => ({
      field: `${field}.x-kubernetes-validations[${i}].rule`,
      cost:
        (compileRule(rule, schema, compiler).rule.cost ?? 0) *
        (Number.isNaN(cardinality) ? estimateMaxCardinality(schema) : cardinality),
    })),
  ];
}

function costExceededError({ field, cost }: RuleCost, subject: string, limit: number): FieldError {
  const factor = cost / limit;
  const factorText = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1);
  const help =
    'try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared';
  return forbiddenValue(field, `${subject} exceeds budget by factor of ${factorText}x (${help})`);
}
