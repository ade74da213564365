import { type FieldError, isObject } from 'course/kit';
import { invalidValue } from '#apimachinery';
import type { Schema } from '../schema.ts';
import { matchesFormat } from './formats.ts';
import { matchesPattern } from './pattern.ts';

/**
 * Validates the enum, size, range, pattern and format of a value that has the right type.
 * Upstream, including the messages: kube-openapi pkg/validation.
 */
export function validateConstraints(value: unknown, schema: Schema, path: string): FieldError[] {
  const { enum: allowed } = schema;
  if (allowed && !allowed.some((each) => JSON.stringify(each) === JSON.stringify(value))) {
    const detail = `supported values: ${allowed.map((each) => JSON.stringify(each)).join(', ')}`;
    return [{ type: 'FieldValueNotSupported', field: path, badValue: value, detail }];
  }
  const sizeError = findSizeError(value, schema, path);
  if (sizeError) return [sizeError];
  const badValue = isObject(value) || Array.isArray(value) ? Object.keys(value).length : value;
  const errors = listViolations(value, schema).map((violation) =>
    invalidValue(path, badValue, `${path} in body should ${violation}`),
  );
  if (typeof value !== 'string' || matchesFormat(value, schema.format)) return errors;
  const detail = `${path} in body must be of type ${schema.format}: ${JSON.stringify(value)}`;
  return [...errors, { type: 'FieldValueTypeInvalid', field: path, badValue: value, detail }];
}

function findSizeError(value: unknown, schema: Schema, path: string): FieldError | undefined {
  const formatCount = (max: number, unit: string) => `${max} ${unit}${max === 1 ? '' : 's'}`;
  const { maxLength = Infinity, maxItems = Infinity, maxProperties = Infinity } = schema;
  if (typeof value === 'string' && [...value].length > maxLength)
    return {
      type: 'FieldValueTooLong',
      field: path,
      detail: `may not be more than ${formatCount(maxLength, 'byte')}`,
    };
  if (typeof value !== 'object' || value === null) return undefined;
  const size = Object.keys(value).length;
  const max = Array.isArray(value) ? maxItems : maxProperties;
  const detail = `must have at most ${formatCount(max, 'item')}`;
  return size > max
    ? { type: 'FieldValueTooMany', field: path, badValue: size, detail }
    : undefined;
}

function listViolations(value: unknown, schema: Schema): string[] {
  if (typeof value === 'number') return listNumberViolations(value, schema);
  if (typeof value === 'string') return listStringViolations(value, schema);
  const { minItems = 0, minProperties = 0 } = schema;
  if (Array.isArray(value))
    return value.length < minItems ? [`have at least ${minItems} items`] : [];
  const hasTooFewProperties = isObject(value) && Object.keys(value).length < minProperties;
  return hasTooFewProperties ? [`have at least ${minProperties} properties`] : [];
}

function listNumberViolations(value: number, schema: Schema): string[] {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf } = schema;
  const isTooLow = exclusiveMinimum ? value <= (minimum ?? Number.NaN) : value < (minimum ?? value);
  const isTooHigh = exclusiveMaximum
    ? value >= (maximum ?? Number.NaN)
    : value > (maximum ?? value);
  return [
    ...(isTooLow ? [`be greater than ${exclusiveMinimum ? '' : 'or equal to '}${minimum}`] : []),
    ...(isTooHigh ? [`be less than ${exclusiveMaximum ? '' : 'or equal to '}${maximum}`] : []),
    ...(multipleOf && value % multipleOf !== 0 ? [`be a multiple of ${multipleOf}`] : []),
  ];
}

function listStringViolations(value: string, { minLength = 0, pattern }: Schema): string[] {
  if ([...value].length < minLength) return [`be at least ${minLength} chars long`];
  return matchesPattern(value, pattern) ? [] : [`match '${pattern}'`];
}
