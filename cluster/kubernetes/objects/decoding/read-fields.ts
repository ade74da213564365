import {
  formatQuantity,
  isObject,
  type JsonObject,
  parseQuantity,
  quantityMilliValue,
} from 'course/kit';
import type { ApiField, ApiType } from '../../../../exercises/small-cluster/schema/api-type.ts';
import { findField, findFieldType } from '../../../../exercises/small-cluster/schema/schema.ts';
import { describeValue, readScalar, TypeMismatch } from './read-scalar.ts';
import { kindOf, nameFieldType, nameType } from './type-words.ts';
import { saysNothing } from './zero-values.ts';

/** What is known of an object while it is read. */
export interface Reading {
  /** By object: the names that stood in it more than once. */
  readonly repeated: ReadonlyMap<object, readonly string[]>;
  /** What strict decoding refuses: `unknown field "spec.replicaz"`. */
  readonly complaints: Set<string>;
}

/** Where a value stands: for the texts of errors. */
interface Place {
  /** The type whose field it is, as Go calls it. */
  readonly owner: string;
  /** The fields that lead there, without places in lists. */
  readonly fields: readonly string[];
  /** `spec.containers[0].image` */
  readonly path: string;
}

/**
 * An object as its type has it: without null, without unknown fields, with texts for quantities. Throws Error with the real
 * server's text for a value of a wrong type. Settled by kubernetes-sigs/json, internal/golang/encoding/json/decode.go.
 */
export function readObject(object: JsonObject, type: ApiType, reading: Reading): JsonObject {
  return readFields(object, type, { owner: '', fields: [], path: '' }, reading);
}

function readFields(object: JsonObject, type: ApiType, place: Place, reading: Reading): JsonObject {
  const { path, fields } = place;
  const inside = (name: string) => (path === '' ? name : `${path}.${name}`);
  const entries = Object.entries(object).flatMap(([name, value]) => {
    const field = findField(type, name);
    if (!field) reading.complaints.add(`unknown field ${JSON.stringify(inside(name))}`);
    if (!field || value === null || value === undefined) return [];
    const at = { owner: kindOf(type), fields: [...fields, name], path: inside(name) };
    const read = readField(value, field, at, reading);
    return saysNothing(name, read) ? [] : [[name, read] as const];
  });
  for (const name of reading.repeated.get(object) ?? [])
    if (findField(type, name))
      reading.complaints.add(`duplicate field ${JSON.stringify(inside(name))}`);
  return Object.fromEntries(entries);
}

function readField(value: unknown, field: ApiField, place: Place, reading: Reading): unknown {
  const read = (each: unknown, at: string) =>
    readSingle(each, field, { ...place, path: place.path + at }, reading);
  if (field.shape === 'one') return read(value, '');
  if (field.shape === 'list') {
    if (!Array.isArray(value)) throw refuse(describeValue(value), nameFieldType(field), place);
    return value.map((entry, i) => read(entry, `[${i}]`));
  }
  if (!isObject(value)) throw refuse(describeValue(value), nameFieldType(field), place);
  for (const name of reading.repeated.get(value) ?? [])
    reading.complaints.add(`duplicate field ${JSON.stringify(`${place.path}.${name}`)}`);
  const entries = Object.entries(value).map(([key, entry]) => [key, read(entry, `.${key}`)]);
  return Object.fromEntries(entries);
}

function readSingle(value: unknown, field: ApiField, place: Place, reading: Reading): unknown {
  const type = findFieldType(field);
  if (!type) return readAt(value ?? zeroOf(field.type), field, place);
  if (value === null) return {};
  if (field.orBool && typeof value === 'boolean') return value;
  if (!isObject(value)) throw refuse(describeValue(value), nameType(field.type), place);
  return readFields(value, type, place, reading);
}

function readAt(value: unknown, { type, shape }: ApiField, place: Place): unknown {
  try {
    const read = readScalar(value, type);
    return type === 'Quantity' && shape === 'map' ? roundUp(read as string) : read;
  } catch (error) {
    if (error instanceof TypeMismatch) throw refuse(error.found, error.wanted, place);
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

function refuse(found: string, wanted: string, { owner, fields }: Place): Error {
  const field = `${owner}.${fields.join('.')}`;
  return new Error(
    `json: cannot unmarshal ${found} into Go struct field ${field} of type ${wanted}`,
  );
}
