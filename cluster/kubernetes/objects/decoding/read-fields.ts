import {
  formatQuantity,
  isObject,
  type JsonObject,
  parseQuantity,
  quantityMilliValue,
} from 'course/kit';
import type { ApiField, ApiType } from '#apimachinery';
import { findField, findFieldType } from '#apimachinery';
import { type FieldLocation, formatFieldPath, formatGoField } from './field-location.ts';
import { describeValue, readScalar, TypeMismatch } from './read-scalar.ts';
import { formatGoFieldType, formatGoType } from './type-names.ts';
import { isUnset } from './zero-values.ts';

/** State that is shared while an object is decoded. */
export interface DecodeContext {
  /** The keys that appeared more than once, by object. */
  readonly duplicateKeys: ReadonlyMap<object, readonly string[]>;
  /** Errors that strict decoding would report, such as `unknown field "spec.replicaz"`. */
  readonly strictErrors: Set<string>;
}

/**
 * Normalizes an object according to its type: drops nulls and unknown fields, and converts
 * quantities to strings. Throws upstream's error for a value of the wrong type.
 * Upstream: kubernetes-sigs/json, internal/golang/encoding/json/decode.go.
 */
export function readObject(object: JsonObject, type: ApiType, context: DecodeContext): JsonObject {
  return readFields(object, type, undefined, context);
}

function readFields(
  object: JsonObject,
  type: ApiType,
  parent: FieldLocation | undefined,
  context: DecodeContext,
): JsonObject {
  const fields: Record<string, unknown> = {};
  for (const name of Object.keys(object)) {
    const field = findField(type, name);
    const value = object[name];
    const location = { parent, owner: type, name };
    if (!field) addStrictError('unknown', location, context);
    if (!field || value === null || value === undefined) continue;
    const decoded = readField(value, field, location, context);
    if (!isUnset(field, decoded)) fields[name] = decoded;
  }
  for (const name of context.duplicateKeys.get(object) ?? []) {
    if (findField(type, name)) addStrictError('duplicate', { parent, owner: type, name }, context);
  }
  return fields as JsonObject;
}

function readField(
  value: unknown,
  field: ApiField,
  location: FieldLocation,
  context: DecodeContext,
): unknown {
  if (field.shape === 'one') return readSingle(value, field, location, context);
  const readEntry = (each: unknown, entry: number | string) =>
    readSingle(each, field, { entry, ...location }, context);
  if (field.shape === 'list') {
    if (!Array.isArray(value))
      throw unmarshalError(describeValue(value), formatGoFieldType(field), location);
    return value.map(readEntry);
  }
  if (!isObject(value))
    throw unmarshalError(describeValue(value), formatGoFieldType(field), location);
  for (const entry of context.duplicateKeys.get(value) ?? [])
    addStrictError('duplicate', { entry, ...location }, context);
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, readEntry(each, key)]),
  );
}

function readSingle(
  value: unknown,
  field: ApiField,
  location: FieldLocation,
  context: DecodeContext,
): unknown {
  const type = findFieldType(field);
  if (!type) return readScalarField(value ?? zeroOf(field.type), field, location);
  if (value === null) return {};
  if (field.orBool && typeof value === 'boolean') return value;
  if (!isObject(value))
    throw unmarshalError(describeValue(value), formatGoType(field.type), location);
  return readFields(value, type, location, context);
}

function readScalarField(
  value: unknown,
  { type, shape, goStringType }: ApiField,
  location: FieldLocation,
): unknown {
  try {
    const decoded = readScalar(value, type);
    return type === 'Quantity' && shape === 'map' ? roundUp(decoded as string) : decoded;
  } catch (error) {
    if (error instanceof TypeMismatch)
      throw unmarshalError(error.actual, goStringType ?? error.expected, location);
    throw error;
  }
}

/**
 * Converts a resource quantity to canonical form, rounded up to milli precision, as
 * SetDefaults_ResourceList does.
 */
function roundUp(text: string): string {
  const amount = parseQuantity(text);
  const needsRounding = amount.nano % 1_000_000n !== 0n;
  return formatQuantity(
    needsRounding ? { ...amount, nano: BigInt(quantityMilliValue(amount)) * 1_000_000n } : amount,
  );
}

/** Returns a type's zero value, which replaces null in a list or map. */
function zeroOf(type: string): unknown {
  if (type === 'JSON') return null;
  if (type === 'bool') return false;
  return ['int32', 'int64', 'IntOrString', 'Quantity'].includes(type) ? 0 : '';
}

function addStrictError(
  problem: 'unknown' | 'duplicate',
  location: FieldLocation,
  { strictErrors }: DecodeContext,
): void {
  strictErrors.add(`${problem} field ${JSON.stringify(formatFieldPath(location))}`);
}

function unmarshalError(actual: string, expected: string, location: FieldLocation): Error {
  return new Error(
    `json: cannot unmarshal ${actual} into Go struct field ${formatGoField(location)} of type ${expected}`,
  );
}
