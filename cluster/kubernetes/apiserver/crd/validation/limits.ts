import { type FieldError, isObject } from 'course/kit';
import type { Schema } from '../schema.ts';
import { fitsFormat } from './formats.ts';
import { matchesPattern } from './pattern.ts';

/** What is wrong with a value of the right type. Upstream: kube-openapi pkg/validation, whose texts these are. */
export function findWrongLimits(value: unknown, schema: Schema, field: string): FieldError[] {
  const { enum: allowed } = schema;
  if (allowed && !allowed.some((each) => JSON.stringify(each) === JSON.stringify(value))) {
    const detail = `supported values: ${allowed.map((each) => JSON.stringify(each)).join(', ')}`;
    return [{ type: 'FieldValueNotSupported', field, badValue: value, detail }];
  }
  const tooLarge = findTooLarge(value, schema, field);
  if (tooLarge) return [tooLarge];
  const broken = listBrokenRules(value, schema).map((rule): FieldError => {
    const detail = `${field} in body should ${rule}`;
    return {
      type: 'FieldValueInvalid',
      field,
      badValue: isObject(value) || Array.isArray(value) ? Object.keys(value).length : value,
      detail,
    };
  });
  if (typeof value !== 'string' || fitsFormat(value, schema.format)) return broken;
  const detail = `${field} in body must be of type ${schema.format}: ${JSON.stringify(value)}`;
  return [...broken, { type: 'FieldValueTypeInvalid', field, badValue: value, detail }];
}

function findTooLarge(value: unknown, schema: Schema, field: string): FieldError | undefined {
  const count = (most: number, unit: string) => `${most} ${unit}${most === 1 ? '' : 's'}`;
  const { maxLength = Infinity, maxItems = Infinity, maxProperties = Infinity } = schema;
  if (typeof value === 'string' && [...value].length > maxLength)
    return {
      type: 'FieldValueTooLong',
      field,
      detail: `may not be more than ${count(maxLength, 'byte')}`,
    };
  if (typeof value !== 'object' || value === null) return undefined;
  const [size, most] = [Object.keys(value).length, Array.isArray(value) ? maxItems : maxProperties];
  const detail = `must have at most ${count(most, 'item')}`;
  return size > most ? { type: 'FieldValueTooMany', field, badValue: size, detail } : undefined;
}

function listBrokenRules(value: unknown, schema: Schema): string[] {
  if (typeof value === 'number') return checkNumber(value, schema);
  if (typeof value === 'string') return checkText(value, schema);
  const { minItems = 0, minProperties = 0 } = schema;
  if (Array.isArray(value))
    return value.length < minItems ? [`have at least ${minItems} items`] : [];
  const isSmall = isObject(value) && Object.keys(value).length < minProperties;
  return isSmall ? [`have at least ${minProperties} properties`] : [];
}

function checkNumber(value: number, schema: Schema): string[] {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf } = schema;
  const isLow = exclusiveMinimum ? value <= (minimum ?? Number.NaN) : value < (minimum ?? value);
  const isHigh = exclusiveMaximum ? value >= (maximum ?? Number.NaN) : value > (maximum ?? value);
  return [
    ...(isLow ? [`be greater than ${exclusiveMinimum ? '' : 'or equal to '}${minimum}`] : []),
    ...(isHigh ? [`be less than ${exclusiveMaximum ? '' : 'or equal to '}${maximum}`] : []),
    ...(multipleOf && value % multipleOf !== 0 ? [`be a multiple of ${multipleOf}`] : []),
  ];
}

function checkText(value: string, { minLength = 0, pattern }: Schema): string[] {
  if ([...value].length < minLength) return [`be at least ${minLength} chars long`];
  return matchesPattern(value, pattern) ? [] : [`match '${pattern}'`];
}
