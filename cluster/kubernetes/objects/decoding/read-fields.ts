import {
  formatQuantity,
  isObject,
  type JsonObject,
  parseQuantity,
  quantityMilliValue,
} from 'course/kit';
import type { ApiField, ApiType } from '#apimachinery';
import { findField, findFieldType } from '#apimachinery';
import { nameGoField, type Place, writePath } from './place.ts';
import { describeValue, readScalar, TypeMismatch } from './read-scalar.ts';
import { nameFieldType, nameType } from './type-words.ts';
import { saysNothing } from './zero-values.ts';

/** What is known of an object while it is read. */
export interface Reading {
  /** By object: the names that stood in it more than once. */
  readonly repeated: ReadonlyMap<object, readonly string[]>;
  /** What strict decoding refuses: `unknown field "spec.replicaz"`. */
  readonly complaints: Set<string>;
}

/**
 * An object as its type has it: without null, without unknown fields, with texts for quantities. Throws Error with the real
 * server's text for a value of a wrong type. Upstream: kubernetes-sigs/json, internal/golang/encoding/json/decode.go.
 */
export function readObject(object: JsonObject, type: ApiType, reading: Reading): JsonObject {
  return readFields(object, type, undefined, reading);
}

function readFields(
  object: JsonObject,
  type: ApiType,
  above: Place | undefined,
  reading: Reading,
): JsonObject {
  const fields: Record<string, unknown> = {};
  for (const name of Object.keys(object)) {
    const field = findField(type, name);
    const value = object[name];
    const place = { above, owner: type, name };
    if (!field) complain('unknown', place, reading);
    if (!field || value === null || value === undefined) continue;
    const read = readField(value, field, place, reading);
    if (!saysNothing(field, read)) fields[name] = read;
  }
  for (const name of reading.repeated.get(object) ?? [])
    if (findField(type, name)) complain('duplicate', { above, owner: type, name }, reading);
  return fields as JsonObject;
}

function readField(value: unknown, field: ApiField, place: Place, reading: Reading): unknown {
  if (field.shape === 'one') return readSingle(value, field, place, reading);
  const read = (each: unknown, entry: number | string) =>
    readSingle(each, field, { entry, ...place }, reading);
  if (field.shape === 'list') {
    if (!Array.isArray(value)) throw refuse(describeValue(value), nameFieldType(field), place);
    return value.map(read);
  }
  if (!isObject(value)) throw refuse(describeValue(value), nameFieldType(field), place);
  for (const entry of reading.repeated.get(value) ?? [])
    complain('duplicate', { entry, ...place }, reading);
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, read(each, key)]));
}

function readSingle(value: unknown, field: ApiField, place: Place, reading: Reading): unknown {
  const type = findFieldType(field);
  if (!type) return readAt(value ?? zeroOf(field.type), field, place);
  if (value === null) return {};
  if (field.orBool && typeof value === 'boolean') return value;
  if (!isObject(value)) throw refuse(describeValue(value), nameType(field.type), place);
  return readFields(value, type, place, reading);
}

function readAt(value: unknown, { type, shape, goStringType }: ApiField, place: Place): unknown {
  try {
    const read = readScalar(value, type);
    return type === 'Quantity' && shape === 'map' ? roundUp(read as string) : read;
  } catch (error) {
    if (error instanceof TypeMismatch)
      throw refuse(error.found, goStringType ?? error.wanted, place);
    throw error;
  }
}

/** Lists of resources are written in their shortest form, in thousandths at least (SetDefaults_ResourceList). */
function roundUp(text: string): string {
  const amount = parseQuantity(text);
  const isFine = amount.nano % 1_000_000n !== 0n;
  return formatQuantity(
    isFine ? { ...amount, nano: BigInt(quantityMilliValue(amount)) * 1_000_000n } : amount,
  );
}

/** In a list or map, null stands for an entry that says nothing. */
function zeroOf(type: string): unknown {
  if (type === 'JSON') return null;
  if (type === 'bool') return false;
  return ['int32', 'int64', 'IntOrString', 'Quantity'].includes(type) ? 0 : '';
}

function complain(what: 'unknown' | 'duplicate', place: Place, { complaints }: Reading): void {
  complaints.add(`${what} field ${JSON.stringify(writePath(place))}`);
}

function refuse(found: string, wanted: string, place: Place): Error {
  return new Error(
    `json: cannot unmarshal ${found} into Go struct field ${nameGoField(place)} of type ${wanted}`,
  );
}
