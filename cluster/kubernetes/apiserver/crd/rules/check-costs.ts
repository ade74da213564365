import type { FieldError } from 'course/kit';
import { forbiddenValue } from '#apimachinery';
import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import type { Schema } from '../schema.ts';
import { compileRule, listInnerSchemas } from './compile-rule.ts';
import { mostValues } from './sizes.ts';

interface Cost {
  readonly field: string;
  readonly cost: number;
}

const [ruleLimit, schemaLimit] = [10_000_000, 100_000_000];
const contributed =
  'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema';

/** Rules that could make too much work. Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go. */
export function checkCosts(field: string, schema: Schema, book: ExpressionCompiler): FieldError[] {
  const costs = listCosts(field, schema, book, 1);
  const errors = costs
    .filter(({ cost }) => cost > ruleLimit)
    .map((each) => refuse(each, 'estimated rule cost', ruleLimit));
  const total = costs.reduce((sum, { cost }) => sum + cost, 0);
  if (total <= schemaLimit) return errors;
  const largest = costs
    .filter(({ cost }) => cost >= schemaLimit / 100)
    .sort((a, b) => b.cost - a.cost);
  return [
    ...errors,
    ...largest.slice(0, 4).map((each) => forbiddenValue(each.field, contributed)),
    refuse(
      { field, cost: total },
      'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema',
      schemaLimit,
    ),
  ];
}

/** `count` says how often an object can have such a value; NaN: the lists around it do not say. */
function listCosts(field: string, schema: Schema, book: ExpressionCompiler, count: number): Cost[] {
  const { items, maxItems, additionalProperties: others, maxProperties } = schema;
  const entries = items ? maxItems : typeof others === 'object' ? maxProperties : 1;
  return [
    ...listInnerSchemas(schema).flatMap(([path, each]) =>
      listCosts(`${field}.${path}`, each, book, count * (entries ?? Number.NaN)),
    ),
    ...(schema['x-kubernetes-validations'] ?? []).map((rule, i) => ({
      field: `${field}.x-kubernetes-validations[${i}].rule`,
      cost:
        (compileRule(rule, schema, book).rule.cost ?? 0) *
        (Number.isNaN(count) ? mostValues(schema) : count),
    })),
  ];
}

function refuse({ field, cost }: Cost, what: string, limit: number): FieldError {
  const factor = cost / limit;
  const told = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1);
  const help =
    'try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared';
  return forbiddenValue(field, `${what} exceeds budget by factor of ${told}x (${help})`);
}
