import type { FieldError } from 'course/kit';
import { invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import type { Rule, Schema } from '../schema.ts';
import {
  compileRule,
  listInnerSchemas,
  type RuleSurroundings,
  tellUnchecked,
} from './compile-rule.ts';
import { evaluateRules } from './evaluate-rules.ts';
import { readFieldPath } from './field-path.ts';

/** A schema within that of a definition. */
interface Place {
  readonly field: string;
  readonly schema: Schema;
  /** The outermost list around it whose entries have no keys, so that nobody knows their old values. */
  readonly keylessList?: string | undefined;
}

/**
 * What is wrong with the `x-kubernetes-validations` of a schema and of those within it.
 * Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go.
 */
export function checkRules(place: Place, given: RuleSurroundings): FieldError[] {
  const { field, schema } = place;
  const isKeyless = schema.items && schema['x-kubernetes-list-type'] !== 'map';
  const keylessList = place.keylessList ?? (isKeyless ? field : undefined);
  const inner = listInnerSchemas(schema).flatMap(([path, each]) =>
    checkRules({ field: `${field}.${path}`, schema: each, keylessList }, given),
  );
  const checkEach = (check: (at: string, rule: Rule) => FieldError[]) =>
    (schema['x-kubernetes-validations'] ?? []).flatMap((rule, i) =>
      check(`${field}.x-kubernetes-validations[${i}]`, rule),
    );
  const wrong = checkEach((at, rule) => [
    ...checkTexts(at, rule),
    ...checkFieldPath(at, rule, schema),
  ]);
  if (wrong.length > 0) return [...inner, ...wrong];
  const all = [...inner, ...checkEach((at, rule) => checkExpressions(at, rule, place, given))];
  if (all.length > 0 || schema.default === undefined) return all;
  return evaluateRules(
    { value: schema.default, old: undefined, schema, field: `${field}.default` },
    given,
  );
}

function checkTexts(
  at: string,
  { rule = '', message = '', messageExpression, reason }: Rule,
): FieldError[] {
  const hasBreak = (text: string) => /[\r\n]/.test(text.trim());
  const first = [
    !rule.trim() && requiredValue(`${at}.rule`, 'rule is not specified'),
    message &&
      !message.trim() &&
      invalidValue(`${at}.message`, message, 'must be non-empty if specified'),
    hasBreak(message) && invalidValue(`${at}.message`, message, 'must not contain line breaks'),
    hasBreak(rule) &&
      !message &&
      requiredValue(`${at}.message`, 'message must be specified if rule contains line breaks'),
  ].find(Boolean);
  return [
    ...(first ? [first] : []),
    ...(messageExpression && !messageExpression.trim()
      ? [
          requiredValue(
            `${at}.messageExpression`,
            'messageExpression must be non-empty if specified',
          ),
        ]
      : []),
    ...validateEnum(`${at}.reason`, reason, enums['v1.FieldValueErrorReason']),
  ];
}

function checkFieldPath(at: string, { fieldPath = '' }: Rule, schema: Schema): FieldError[] {
  if (readFieldPath(fieldPath, schema) !== undefined) return [];
  return [invalidValue(`${at}.fieldPath`, fieldPath, 'must be a valid path')];
}

function checkExpressions(
  at: string,
  rule: Rule,
  place: Place,
  { book, warn }: RuleSurroundings,
): FieldError[] {
  const { rule: condition, messageExpression: message } = compileRule(rule, place.schema, book);
  const refuse = (name: string, detail: string) => [
    invalidValue(`${at}.${name}`, asInGo(rule), detail),
  ];
  if (condition.unsupported) {
    warn(tellUnchecked(rule, condition));
    return [];
  }
  if (condition.errors.length > 0)
    return refuse('rule', `compilation failed: ${condition.errors.join('\n')}`);
  if (condition.type !== 'bool') return refuse('rule', 'cel expression must evaluate to a bool');
  if (message?.unsupported)
    warn(`this cluster doesn't evaluate ${at}.messageExpression: ${message.unsupported}`);
  else if (message) {
    if (message.errors.length > 0)
      return refuse(
        'messageExpression',
        `messageExpression compilation failed: ${message.errors.join('\n')}`,
      );
    if (message.type !== 'string')
      return refuse('messageExpression', 'messageExpression must evaluate to a string');
  }
  return checkOldSelf(at, rule, condition.uses('oldSelf'), place);
}

/** As the real server shows a rule. */
function asInGo({
  rule,
  message = '',
  messageExpression = '',
  reason,
  fieldPath = '',
  optionalOldSelf,
}: Rule): object {
  return {
    Rule: rule,
    Message: message,
    MessageExpression: messageExpression,
    Reason: reason ?? null,
    FieldPath: fieldPath,
    OptionalOldSelf: optionalOldSelf ?? null,
  };
}

function checkOldSelf(
  at: string,
  { rule, optionalOldSelf }: Rule,
  isUsed: boolean,
  { keylessList }: Place,
): FieldError[] {
  if (isUsed && keylessList)
    return [
      invalidValue(
        `${at}.rule`,
        rule,
        `oldSelf cannot be used on the uncorrelatable portion of the schema within ${keylessList}`,
      ),
    ];
  if (isUsed || optionalOldSelf === undefined) return [];
  return [
    invalidValue(
      `${at}.optionalOldSelf`,
      optionalOldSelf,
      'may not be set if oldSelf is not used in rule',
    ),
  ];
}
