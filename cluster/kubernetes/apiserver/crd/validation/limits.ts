import type { FieldError } from 'course/kit';
import { isFields, type Schema } from '../schema.ts';
import { matchesPattern } from './pattern.ts';

/** What is wrong with a value of the right type. Settled by kube-openapi pkg/validation, whose texts these are. */
export function findWrongLimits(value: unknown, schema: Schema, field: string): FieldError[] {
  const { enum: allowed } = schema;
  if (allowed && !allowed.some((each) => JSON.stringify(each) === JSON.stringify(value))) {
    const detail = `supported values: ${allowed.map((each) => JSON.stringify(each)).join(', ')}`;
    return [{ type: 'FieldValueNotSupported', field, badValue: value, detail }];
  }
  return listBrokenRules(value, schema).map((rule) => {
    const detail = `${field} in body should ${rule}`;
    return { type: 'FieldValueInvalid', field, badValue: value, detail };
  });
}

function listBrokenRules(value: unknown, schema: Schema): string[] {
  if (typeof value === 'number') return checkNumber(value, schema);
  if (typeof value === 'string') return checkText(value, schema);
  if (Array.isArray(value)) {
    const { minItems, maxItems } = schema;
    return checkSize(value.length, [minItems, maxItems], (limit) => `have ${limit} items`);
  }
  if (!isFields(value)) return [];
  const { minProperties, maxProperties } = schema;
  const size = Object.keys(value).length;
  return checkSize(size, [minProperties, maxProperties], (limit) => `have ${limit} properties`);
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

function checkText(value: string, { minLength, maxLength, pattern }: Schema): string[] {
  return [
    ...checkSize([...value].length, [minLength, maxLength], (limit) => `be ${limit} chars long`),
    ...(matchesPattern(value, pattern) ? [] : [`match '${pattern}'`]),
  ];
}

function checkSize(
  size: number,
  [least = 0, most = Infinity]: readonly [number | undefined, number | undefined],
  tell: (limit: string) => string,
): string[] {
  if (size < least) return [tell(`at least ${least}`)];
  return size > most ? [tell(`at most ${most}`)] : [];
}
