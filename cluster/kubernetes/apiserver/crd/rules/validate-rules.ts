import type { FieldError } from 'course/kit';
import { invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { enums } from '../../../objects/openapi/enums.ts';
import { asGoValue } from '../../defaults-and-validation/fields/go-struct.ts';
import { requiredIf } from '../../defaults-and-validation/fields/validators.ts';
import type { Rule, Schema } from '../schema.ts';
import {
  compileRule,
  formatUnenforcedWarning,
  listChildSchemas,
  type RuleContext,
} from './compile-rule.ts';
import { evaluateRules } from './evaluate-rules.ts';
import { normalizeFieldPath } from './field-path.ts';

/** A nested schema, with its field path in the CRD. */
interface SchemaNode {
  readonly field: string;
  readonly schema: Schema;
  /**
   * The path of the outermost enclosing list without keys, if any. Its items can't be matched to
   * their old values.
   */
  readonly keylessList?: string | undefined;
}

/**
 * Validates the CEL rules (`x-kubernetes-validations`) of a CRD's schema and its nested schemas. It
 * checks each rule's plain fields, then compiles its expressions, and finally evaluates the rules
 * against the schema's default value. A step only runs if the previous one passed.
 * Upstream: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go.
 */
export function validateRules(node: SchemaNode, context: RuleContext): FieldError[] {
  const { field, schema } = node;
  const isKeyless = schema.items && schema['x-kubernetes-list-type'] !== 'map';
  const keylessList = node.keylessList ?? (isKeyless ? field : undefined);
  const nestedErrors = listChildSchemas(schema).flatMap(([path, each]) =>
    validateRules({ field: `${field}.${path}`, schema: each, keylessList }, context),
  );
  const validateEachRule = (validate: (rulePath: string, rule: Rule) => FieldError[]) =>
    (schema['x-kubernetes-validations'] ?? []).flatMap((rule, i) =>
      validate(`${field}.x-kubernetes-validations[${i}]`, rule),
    );
  const fieldErrors = validateEachRule((rulePath, rule) => [
    ...validateRuleStrings(rulePath, rule),
    ...validateFieldPath(rulePath, rule, schema),
  ]);
  if (fieldErrors.length > 0) return [...nestedErrors, ...fieldErrors];
  const errors = [
    ...nestedErrors,
    ...validateEachRule((rulePath, rule) => validateRuleExpressions(rulePath, rule, node, context)),
  ];
  if (errors.length > 0 || schema.default === undefined) return errors;
  return evaluateRules(
    { value: schema.default, old: undefined, schema, field: `${field}.default` },
    context,
  );
}

function validateRuleStrings(
  rulePath: string,
  { rule = '', message = '', messageExpression, reason }: Rule,
): FieldError[] {
  const hasLineBreak = (text: string) => /[\r\n]/.test(text.trim());
  const firstError = [
    !rule.trim() && requiredValue(`${rulePath}.rule`, 'rule is not specified'),
    message &&
      !message.trim() &&
      invalidValue(`${rulePath}.message`, message, 'must be non-empty if specified'),
    hasLineBreak(message) &&
      invalidValue(`${rulePath}.message`, message, 'must not contain line breaks'),
    hasLineBreak(rule) &&
      !message &&
      requiredValue(
        `${rulePath}.message`,
        'message must be specified if rule contains line breaks',
      ),
  ].find(Boolean);
  return [
    ...(firstError ? [firstError] : []),
    ...requiredIf(
      messageExpression && !messageExpression.trim(),
      `${rulePath}.messageExpression`,
      'messageExpression must be non-empty if specified',
    ),
    ...validateEnum(`${rulePath}.reason`, reason, enums['v1.FieldValueErrorReason']),
  ];
}

function validateFieldPath(
  rulePath: string,
  { fieldPath = '' }: Rule,
  schema: Schema,
): FieldError[] {
  if (normalizeFieldPath(fieldPath, schema) !== undefined) return [];
  return [invalidValue(`${rulePath}.fieldPath`, fieldPath, 'must be a valid path')];
}

function validateRuleExpressions(
  rulePath: string,
  rule: Rule,
  node: SchemaNode,
  { compiler, warn }: RuleContext,
): FieldError[] {
  const { rule: condition, messageExpression: message } = compileRule(rule, node.schema, compiler);
  const goRule = asGoValue(rule, 'apiextensions.k8s.io/v1.ValidationRule');
  const invalidRule = (name: string, detail: string) => [
    invalidValue(`${rulePath}.${name}`, goRule, detail),
  ];
  if (condition.unsupported) {
    warn(formatUnenforcedWarning(rule, condition));
    return [];
  }
  if (condition.errors.length > 0)
    return invalidRule('rule', `compilation failed: ${condition.errors.join('\n')}`);
  if (condition.type !== 'bool')
    return invalidRule('rule', 'cel expression must evaluate to a bool');
  if (message?.unsupported)
    warn(`this cluster doesn't evaluate ${rulePath}.messageExpression: ${message.unsupported}`);
  else if (message) {
    if (message.errors.length > 0)
      return invalidRule(
        'messageExpression',
        `messageExpression compilation failed: ${message.errors.join('\n')}`,
      );
    if (message.type !== 'string')
      return invalidRule('messageExpression', 'messageExpression must evaluate to a string');
  }
  return validateOldSelf(rulePath, rule, condition.uses('oldSelf'), node);
}

function validateOldSelf(
  rulePath: string,
  { rule, optionalOldSelf }: Rule,
  usesOldSelf: boolean,
  { keylessList }: SchemaNode,
): FieldError[] {
  if (usesOldSelf && keylessList)
    return [
      invalidValue(
        `${rulePath}.rule`,
        rule,
        `oldSelf cannot be used on the uncorrelatable portion of the schema within ${keylessList}`,
      ),
    ];
  if (usesOldSelf || optionalOldSelf === undefined) return [];
  return [
    invalidValue(
      `${rulePath}.optionalOldSelf`,
      optionalOldSelf,
      'may not be set if oldSelf is not used in rule',
    ),
  ];
}
