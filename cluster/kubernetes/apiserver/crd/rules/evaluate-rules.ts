import { deepEqual, type FieldError, fieldErrorText, isObject } from 'course/kit';
import { invalidValue } from '#apimachinery';
import type { Budget, Expression } from '../../cel/cel.ts';
import type { Rule, Schema } from '../schema.ts';
import { identifyEntry } from '../validation/list-types.ts';
import { compileRule, hasRules, type RuleSurroundings, tellUnchecked } from './compile-rule.ts';
import { readFieldPath } from './field-path.ts';

/** A value within an object. */
interface Place {
  readonly value: unknown;
  /** What is stored at the same place; undefined if nothing is, or nobody can tell. */
  readonly old: unknown;
  readonly schema: Schema;
  readonly field: string;
  /** The list around it, if its entries have no keys. */
  readonly list?: Place | undefined;
}

/** How much work one expression can make, and all for one object. Upstream: apiserver pkg/apis/cel/config.go. */
const [expressionBudget, objectBudget] = [1_000_000, 10_000_000];
const longestMessage = 5 * 1024;

/** Ends the evaluation of all rules. */
class OverBudget extends Error {}

/**
 * The rules of `x-kubernetes-validations` that a value breaks. A value that does not change gives only a warning.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/cel/validation.go.
 */
export function evaluateRules(root: Place, given: RuleSurroundings): FieldError[] {
  const budget = { left: objectBudget };
  const errors: FieldError[] = [];
  for (const place of listPlaces(root))
    for (const rule of place.schema['x-kubernetes-validations'] ?? [])
      try {
        errors.push(...evaluateRule(rule, place, budget, given));
      } catch (error) {
        if (!(error instanceof OverBudget)) throw error;
        return [
          ...errors,
          invalidValue(place.field || '<nil>', place.schema.type ?? '', error.message),
        ];
      }
  return errors;
}

function* listPlaces(place: Place): Iterable<Place> {
  if (place.value === null || place.value === undefined) return;
  yield place;
  for (const each of Array.isArray(place.value) ? listEntries(place) : listFields(place))
    yield* listPlaces(each);
}

function listEntries(place: Place): Place[] {
  const { value, old, schema, field } = place;
  if (!schema.items || !hasRules(schema.items)) return [];
  const hasKeys = schema['x-kubernetes-list-type'] === 'map';
  const keyOf = (entry: unknown) => JSON.stringify(identifyEntry(entry, schema));
  const stored = new Map(
    hasKeys && Array.isArray(old) ? old.map((each) => [keyOf(each), each]) : [],
  );
  return (value as unknown[]).map((each, i) => ({
    value: each,
    old: hasKeys ? stored.get(keyOf(each)) : undefined,
    schema: schema.items!,
    field: `${field}[${i}]`,
    list: place.list ?? (hasKeys ? undefined : place),
  }));
}

function listFields({ value, old, schema, field, list }: Place): Place[] {
  const { properties = {}, additionalProperties: others } = schema;
  return Object.entries(isObject(value) ? value : {}).flatMap(([name, each]) => {
    const stored = isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined;
    const place = { value: each, old: stored ?? undefined, list };
    if (Object.hasOwn(properties, name))
      return [{ ...place, schema: properties[name]!, field: below(field, `.${name}`) }];
    return typeof others === 'object'
      ? [{ ...place, schema: others, field: `${field}[${name}]` }]
      : [];
  });
}

function below(field: string, path: string): string {
  return field ? field + path : path.replace(/^\./, '');
}

function evaluateRule(
  rule: Rule,
  place: Place,
  budget: Budget,
  { book, warn }: RuleSurroundings,
): FieldError[] {
  const { rule: condition, messageExpression } = compileRule(rule, place.schema, book);
  if (condition.errors.length > 0) {
    warn(tellUnchecked(rule, condition));
    return [];
  }
  const isTransition = condition.uses('oldSelf');
  if (isTransition && place.old === undefined && !rule.optionalOldSelf) return [];
  const name = rule.message?.trim() || rule.rule?.trim() || '';
  const result = evaluate(condition, place, budget, name);
  if (result === true) return [];
  if (result instanceof Error)
    return [
      invalidValue(place.field || '<nil>', place.schema.type ?? '', tellFailure(result, name)),
    ];
  const own = messageExpression && evaluate(messageExpression, place, budget, name);
  const error = refuse(
    rule,
    place,
    readMessage(own) || rule.message?.trim() || `failed rule: ${name}`,
  );
  const { value, old } = place.list ?? place;
  if (isTransition || !deepEqual(value, old)) return [error];
  warn(fieldErrorText(error));
  return [];
}

/** The result, or the Error. Throws OverBudget. */
function evaluate(
  expression: Expression,
  { value, old }: Place,
  whole: Budget,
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
    throw new OverBudget(
      `'${(result as Error).message}': no further validation rules will be run due to call cost exceeds limit for rule: ${name}`,
    );
  whole.left -= expressionBudget - budget.left;
  if (whole.left >= 0) return result;
  throw new OverBudget(
    'validation failed due to running out of cost budget, no further validation rules will be run',
  );
}

function tellFailure({ message }: Error, name: string): string {
  return message.startsWith('no such overload')
    ? `'${message}': call arguments did not match a supported operator, function or macro signature for rule: ${name}`
    : `${message} evaluating rule: ${name}`;
}

/** An expression that fails, or gives no good message, counts as if it were not there. */
function readMessage(result: unknown): string {
  const text = typeof result === 'string' ? result.trim() : '';
  return text.length > longestMessage || text.includes('\n') ? '' : text;
}

function refuse(
  { reason = 'FieldValueInvalid', fieldPath = '' }: Rule,
  { field, schema }: Place,
  detail: string,
): FieldError {
  const at = below(field, readFieldPath(fieldPath, schema) ?? '') || '<nil>';
  const error = invalidValue(at, schema.type ?? '', detail);
  if (reason === 'FieldValueDuplicate') return { ...error, type: reason, detail: '' };
  return reason === 'FieldValueForbidden' || reason === 'FieldValueRequired'
    ? { type: reason, field: at, detail }
    : error;
}
