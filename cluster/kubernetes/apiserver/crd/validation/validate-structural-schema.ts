import type { FieldError } from 'course/kit';
import { forbiddenValue, invalidValue, validateEnum } from '#apimachinery';
import {
  forbiddenIf,
  invalidIf,
  requiredIf,
} from '../../defaults-and-validation/fields/validators.ts';
import type { Schema } from '../schema.ts';
import { validateValue } from '../validate-value.ts';
import { validateListType } from './list-types.ts';
import { findPatternError } from './pattern.ts';

/** A schema's position within its parent. */
type Level = 'root' | 'item' | 'field';

const missingTypeMessages: Readonly<Record<Level, string>> = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
};

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const unsupportedKeywords = [
  'id',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
  '$ref',
];

/**
 * Validates that a CRD's schema is structural: every field and its type must be known.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/validation.go and
 * pkg/apis/apiextensions/validation/validation.go.
 */
export function validateStructuralSchema(
  path: string,
  schema: Schema,
  level: Level = 'root',
): FieldError[] {
  const { properties = {}, additionalProperties: additional, items } = schema;
  const valueSchema = typeof additional === 'object' ? additional : undefined;
  return [
    ...validateType(path, schema, level),
    ...validateKeywords(path, schema, level),
    ...validatePattern(path, schema),
    ...validateListType(path, schema),
    ...(schema.default === undefined
      ? []
      : validateValue(schema.default, schema, `${path}.default`)),
    ...Object.entries(properties).flatMap(([name, each]) =>
      validateStructuralSchema(`${path}.properties[${name}]`, each, 'field'),
    ),
    ...(valueSchema
      ? validateStructuralSchema(`${path}.additionalProperties`, valueSchema, 'field')
      : []),
    ...(items ? validateStructuralSchema(`${path}.items`, items, 'item') : []),
    ...(['allOf', 'anyOf', 'oneOf'] as const).flatMap((keyword) =>
      (schema[keyword] ?? []).flatMap((each, i) =>
        validateNestedPatterns(`${path}.${keyword}[${i}]`, each),
      ),
    ),
    ...(schema.not ? validateNestedPatterns(`${path}.not`, schema.not) : []),
  ];
}

function validateType(path: string, schema: Schema, level: Level): FieldError[] {
  const { type, items } = schema;
  const isTypeOptional =
    schema['x-kubernetes-int-or-string'] || schema['x-kubernetes-preserve-unknown-fields'];
  if (!type) return requiredIf(!isTypeOptional, `${path}.type`, missingTypeMessages[level]);
  return [
    ...validateEnum(`${path}.type`, type, types),
    ...invalidIf(
      level === 'root' && type !== 'object',
      `${path}.type`,
      type,
      'must be object at the root',
    ),
    ...requiredIf(type === 'array' && !items, `${path}.items`, 'must be specified'),
  ];
}

function validateKeywords(path: string, schema: Schema, level: Level): FieldError[] {
  const { properties, additionalProperties: additional, uniqueItems } = schema;
  const fields = schema as Readonly<Record<string, unknown>>;
  const preserves = schema['x-kubernetes-preserve-unknown-fields'];
  return [
    ...unsupportedKeywords
      .filter((name) => fields[name] !== undefined)
      .map((name) => forbiddenValue(`${path}.${name}`, `${name} is not supported`)),
    ...forbiddenIf(
      uniqueItems,
      `${path}.uniqueItems`,
      'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
    ),
    ...forbiddenIf(
      additional && level === 'root',
      `${path}.additionalProperties`,
      'must not be used at the root',
    ),
    ...forbiddenIf(
      typeof additional === 'object' && Object.keys(properties ?? {}).length > 0,
      `${path}.additionalProperties`,
      'additionalProperties and properties are mutual exclusive',
    ),
    ...invalidIf(
      preserves === false,
      `${path}.x-kubernetes-preserve-unknown-fields`,
      false,
      'must be true or undefined',
    ),
  ];
}

/**
 * Validates only the patterns. Schemas under `allOf`, `anyOf`, `oneOf` and `not` just add
 * constraints, so they need no types.
 */
function validateNestedPatterns(path: string, schema: Schema): FieldError[] {
  const { properties = {}, items } = schema;
  return [
    ...validatePattern(path, schema),
    ...Object.entries(properties).flatMap(([name, each]) =>
      validateNestedPatterns(`${path}.properties[${name}]`, each),
    ),
    ...(items ? validateNestedPatterns(`${path}.items`, items) : []),
    ...(['allOf', 'anyOf', 'oneOf'] as const).flatMap((keyword) =>
      (schema[keyword] ?? []).flatMap((each, i) =>
        validateNestedPatterns(`${path}.${keyword}[${i}]`, each),
      ),
    ),
  ];
}

function validatePattern(path: string, { pattern }: Schema): FieldError[] {
  const problem = pattern === undefined ? undefined : findPatternError(pattern);
  if (problem === undefined) return [];
  const detail = `must be a valid regular expression, but isn't: ${problem}`;
  return [invalidValue(`${path}.pattern`, pattern, detail)];
}
