import { deepEqual, type FieldError, fieldErrorText, isObject } from 'course/kit';
import { invalidValue } from '#apimachinery';
import type { Budget, Expression } from '../../cel/cel.ts';
import type { Rule, Schema } from '../schema.ts';
import { findOldItems } from '../validation/ratcheting.ts';
import {
  compileRule,
  formatUnenforcedWarning,
  hasRules,
  type RuleContext,
} from './compile-rule.ts';
import { normalizeFieldPath } from './field-path.ts';

/** A value inside an object, with its schema and field path. */
interface ValueNode {
  readonly value: unknown;
  /**
   * The stored value at the same position. Undefined if there is none, or if it can't be
   * correlated.
   */
  readonly old: unknown;
  readonly schema: Schema;
  readonly field: string;
  /**
   * The outermost enclosing list without keys, if any. Its items can't be matched to old values, so
   * a value in it only counts as unchanged if the whole list is.
   */
  readonly list?: ValueNode | undefined;
}

// The cost limits for one expression and for all rules of one object.
// Upstream: apiserver pkg/apis/cel/config.go.
const expressionBudget = 1_000_000;
const objectBudget = 10_000_000;
const maxMessageLength = 5 * 1024;

/** Stops the evaluation of all remaining rules. */
class CostLimitError extends Error {}

/**
 * Walks a custom resource, evaluates the CEL rules in each value's `x-kubernetes-validations`, and
 * returns an error for each violated rule. A violation in an unchanged value only produces a
 * warning, unless the rule is a transition rule (one that uses `oldSelf`).
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/cel/validation.go.
 */
export function evaluateRules(root: ValueNode, context: RuleContext): FieldError[] {
  const budget = { left: objectBudget };
  const errors: FieldError[] = [];
  for (const node of walkValues(root)) {
    for (const rule of node.schema['x-kubernetes-validations'] ?? []) {
      try {
        errors.push(...evaluateRule(rule, node, budget, context));
      } catch (error) {
        if (!(error instanceof CostLimitError)) throw error;
        return [
          ...errors,
          invalidValue(node.field || '<nil>', node.schema.type ?? '', error.message),
        ];
      }
    }
  }
  return errors;
}

function* walkValues(node: ValueNode): Iterable<ValueNode> {
  if (node.value === null || node.value === undefined) return;
  yield node;
  for (const each of Array.isArray(node.value) ? listEntries(node) : listFields(node))
    yield* walkValues(each);
}

function listEntries(node: ValueNode): ValueNode[] {
  const { value, old, schema, field } = node;
  if (!schema.items || !hasRules(schema.items)) return [];
  const hasKeys = schema['x-kubernetes-list-type'] === 'map';
  const oldItems = findOldItems(value as unknown[], old, schema);
  return (value as unknown[]).map((each, i) => ({
    value: each,
    old: oldItems[i],
    schema: schema.items!,
    field: `${field}[${i}]`,
    list: node.list ?? (hasKeys ? undefined : node),
  }));
}

function listFields({ value, old, schema, field, list }: ValueNode): ValueNode[] {
  const { properties = {}, additionalProperties: additional } = schema;
  return Object.entries(isObject(value) ? value : {}).flatMap(([name, each]) => {
    const stored = isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined;
    const node = { value: each, old: stored ?? undefined, list };
    if (Object.hasOwn(properties, name))
      return [{ ...node, schema: properties[name]!, field: joinPath(field, `.${name}`) }];
    return typeof additional === 'object'
      ? [{ ...node, schema: additional, field: `${field}[${name}]` }]
      : [];
  });
}

function joinPath(field: string, path: string): string {
  return field ? field + path : path.replace(/^\./, '');
}

function evaluateRule(
  rule: Rule,
  node: ValueNode,
  budget: Budget,
  { compiler, warn }: RuleContext,
): FieldError[] {
  const { rule: condition, messageExpression } = compileRule(rule, node.schema, compiler);
  if (condition.errors.length > 0) {
    warn(formatUnenforcedWarning(rule, condition));
    return [];
  }
  const isTransition = condition.uses('oldSelf');
  if (isTransition && node.old === undefined && !rule.optionalOldSelf) return [];
  const name = rule.message?.trim() || rule.rule?.trim() || '';
  const result = evaluate(condition, node, budget, name);
  if (result === true) return [];
  if (result instanceof Error)
    return [
      invalidValue(
        node.field || '<nil>',
        node.schema.type ?? '',
        describeEvaluationError(result, name),
      ),
    ];
  const computedMessage = messageExpression && evaluate(messageExpression, node, budget, name);
  const error = ruleViolationError(
    rule,
    node,
    toMessage(computedMessage) || rule.message?.trim() || `failed rule: ${name}`,
  );
  const { value, old } = node.list ?? node;
  if (isTransition || !deepEqual(value, old)) return [error];
  warn(fieldErrorText(error));
  return [];
}

/**
 * Returns the expression's result, or the Error that it raised. Throws CostLimitError if a budget
 * is exhausted.
 */
function evaluate(
  expression: Expression,
  { value, old }: ValueNode,
  sharedBudget: Budget,
  name: string,
): unknown {
  const budget = { left: expressionBudget };
  let result: unknown;
  try {
    result = expression.evaluate({ variables: { self: value, oldSelf: old }, budget });
  } catch (error) {
    result = error;
  }
  if (budget.left < 0)
    throw new CostLimitError(
      `'${(result as Error).message}': no further validation rules will be run due to call cost exceeds limit for rule: ${name}`,
    );
  sharedBudget.left -= expressionBudget - budget.left;
  if (sharedBudget.left >= 0) return result;
  throw new CostLimitError(
    'validation failed due to running out of cost budget, no further validation rules will be run',
  );
}

function describeEvaluationError({ message }: Error, name: string): string {
  return message.startsWith('no such overload')
    ? `'${message}': call arguments did not match a supported operator, function or macro signature for rule: ${name}`
    : `${message} evaluating rule: ${name}`;
}

/**
 * Returns '' if a `messageExpression` failed or its result isn't a usable message, so that the
 * caller falls back to `message`.
 */
export function toMessage(result: unknown): string {
  const text = typeof result === 'string' ? result.trim() : '';
  return text.length > maxMessageLength || text.includes('\n') ? '' : text;
}

function ruleViolationError(
  { reason = 'FieldValueInvalid', fieldPath = '' }: Rule,
  { field, schema }: ValueNode,
  detail: string,
): FieldError {
  const errorPath = joinPath(field, normalizeFieldPath(fieldPath, schema) ?? '') || '<nil>';
  const error = invalidValue(errorPath, schema.type ?? '', detail);
  if (reason === 'FieldValueDuplicate') return { ...error, type: reason, detail: '' };
  return reason === 'FieldValueForbidden' || reason === 'FieldValueRequired'
    ? { type: reason, field: errorPath, detail }
    : error;
}
