import type { FieldError } from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import type { Schema } from '../schema.ts';
import { validateValue } from '../validate-value.ts';
import { checkListType } from './list-types.ts';
import { findPatternMistake } from './pattern.ts';

/** Where a schema stands in another one. */
type Level = 'root' | 'item' | 'field';

const missingTypes: Readonly<Record<Level, string>> = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
};

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const unsupported = [
  'id',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
  '$ref',
];

/**
 * What is wrong with the schema of a definition: the API must know each field and its type. Upstream: apiextensions-apiserver
 * pkg/apiserver/schema/validation.go and pkg/apis/apiextensions/validation/validation.go.
 */
export function checkSchema(field: string, schema: Schema, level: Level = 'root'): FieldError[] {
  const { properties = {}, additionalProperties: others, items } = schema;
  const inner = typeof others === 'object' ? others : undefined;
  return [
    ...checkType(field, schema, level),
    ...checkFeatures(field, schema, level),
    ...checkPattern(field, schema),
    ...checkListType(field, schema),
    ...(schema.default === undefined
      ? []
      : validateValue(schema.default, schema, `${field}.default`)),
    ...Object.entries(properties).flatMap(([name, each]) =>
      checkSchema(`${field}.properties[${name}]`, each, 'field'),
    ),
    ...(inner ? checkSchema(`${field}.additionalProperties`, inner, 'field') : []),
    ...(items ? checkSchema(`${field}.items`, items, 'item') : []),
    ...(['allOf', 'anyOf', 'oneOf'] as const).flatMap((list) =>
      (schema[list] ?? []).flatMap((each, i) => checkPatterns(`${field}.${list}[${i}]`, each)),
    ),
    ...(schema.not ? checkPatterns(`${field}.not`, schema.not) : []),
  ];
}

function checkType(field: string, schema: Schema, level: Level): FieldError[] {
  const { type, items } = schema;
  const isFree =
    schema['x-kubernetes-int-or-string'] || schema['x-kubernetes-preserve-unknown-fields'];
  if (!type) return isFree ? [] : [requiredValue(`${field}.type`, missingTypes[level])];
  return [
    ...validateEnum(`${field}.type`, type, types),
    ...(level === 'root' && type !== 'object'
      ? [invalidValue(`${field}.type`, type, 'must be object at the root')]
      : []),
    ...(type === 'array' && !items ? [requiredValue(`${field}.items`, 'must be specified')] : []),
  ];
}

function checkFeatures(field: string, schema: Schema, level: Level): FieldError[] {
  const { properties, additionalProperties: others, uniqueItems } = schema;
  const fields = schema as Readonly<Record<string, unknown>>;
  const preserves = schema['x-kubernetes-preserve-unknown-fields'];
  return [
    ...unsupported
      .filter((name) => fields[name] !== undefined)
      .map((name) => forbiddenValue(`${field}.${name}`, `${name} is not supported`)),
    ...(uniqueItems
      ? [
          forbiddenValue(
            `${field}.uniqueItems`,
            'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
          ),
        ]
      : []),
    ...(others && level === 'root'
      ? [forbiddenValue(`${field}.additionalProperties`, 'must not be used at the root')]
      : []),
    ...(typeof others === 'object' && Object.keys(properties ?? {}).length > 0
      ? [
          forbiddenValue(
            `${field}.additionalProperties`,
            'additionalProperties and properties are mutual exclusive',
          ),
        ]
      : []),
    ...(preserves === false
      ? [
          invalidValue(
            `${field}.x-kubernetes-preserve-unknown-fields`,
            false,
            'must be true or undefined',
          ),
        ]
      : []),
  ];
}

/** Schemas that only say more about a value need no types. */
function checkPatterns(field: string, schema: Schema): FieldError[] {
  const { properties = {}, items } = schema;
  return [
    ...checkPattern(field, schema),
    ...Object.entries(properties).flatMap(([name, each]) =>
      checkPatterns(`${field}.properties[${name}]`, each),
    ),
    ...(items ? checkPatterns(`${field}.items`, items) : []),
    ...(['allOf', 'anyOf', 'oneOf'] as const).flatMap((list) =>
      (schema[list] ?? []).flatMap((each, i) => checkPatterns(`${field}.${list}[${i}]`, each)),
    ),
  ];
}

function checkPattern(field: string, { pattern }: Schema): FieldError[] {
  const mistake = pattern === undefined ? undefined : findPatternMistake(pattern);
  if (mistake === undefined) return [];
  const detail = `must be a valid regular expression, but isn't: ${mistake}`;
  return [invalidValue(`${field}.pattern`, pattern, detail)];
}
