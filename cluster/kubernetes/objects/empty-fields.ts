import { deepEqual, isObject, type Unstructured } from 'course/kit';
import {
  type ApiField,
  type ApiType,
  findFieldType,
  findKindType,
  getTypeTable,
  listFields,
} from '#apimachinery';
import { isSameJson } from './apply/fields/compare-values.ts';

type Fields = Record<string, unknown>;

/** Go's zero values as they appear in JSON. All other types are encoded as null. */
const zeroValues: Readonly<Record<string, unknown>> = {
  string: '',
  bool: false,
  int32: 0,
  int64: 0,
  double: 0,
  IntOrString: 0,
  Quantity: '0',
};

interface NormalizeOptions {
  /** Keeps `[]` in a field that is always written. It only turns into null once it's stored. */
  readonly keepsEmptyLists?: boolean;
}

/**
 * Adds the empty fields that the real apiserver serializes (`status: {}`) and drops those that it
 * omits (`readyReplicas: 0`). Only clients see this form. Cluster components get objects as they're
 * stored.
 * Upstream: the JSON tags in kubernetes api types.go.
 */
export function normalizeEmptyFields<T extends Unstructured>(
  object: T,
  options: NormalizeOptions = {},
): T {
  const type = findBuiltInType(object);
  if (type) return normalizeFields(object, type, options) as T;
  // Of a custom resource, only the metadata has a Go type.
  const { metadata } = object;
  const metadataType = getTypeTable().get('meta/v1.ObjectMeta')!;
  return metadata
    ? { ...object, metadata: normalizeFields(metadata as Fields, metadataType) }
    : object;
}

/**
 * Restores the stored form of every field that differs only in its empty values, so that writing
 * back an unmodified object changes nothing.
 */
export function restoreEmptyFields(sent: Unstructured, stored: Unstructured): Unstructured {
  const type = findBuiltInType(stored);
  return type ? restoreFields(sent, stored, type) : sent;
}

function findBuiltInType({ apiVersion = '', kind = '' }: Unstructured): ApiType | undefined {
  const type = findKindType(apiVersion, kind);
  // A custom resource can share its kind with a built-in type, such as Status.
  return type?.name.startsWith(apiVersion) ? type : undefined;
}

function normalizeFields(object: Fields, type: ApiType, options?: NormalizeOptions): Fields {
  const fields = listFields(type);
  const normalized: Fields = {};
  for (const name of Object.keys(object)) {
    const field = fields.get(name);
    const value = field && normalizeField(object[name], field, options);
    if (value !== undefined) normalized[name] = value;
  }
  for (const field of listAlwaysWritten(type))
    normalized[field.name] ??= normalizeField(undefined, field);
  return normalized;
}

const alwaysWritten = new Map<ApiType, readonly ApiField[]>();

function listAlwaysWritten(type: ApiType): readonly ApiField[] {
  const fields =
    alwaysWritten.get(type) ??
    [...listFields(type).values()].filter((item) => item.isAlwaysWritten);
  alwaysWritten.set(type, fields);
  return fields;
}

/** Returns undefined if the field should be omitted. */
function normalizeField(value: unknown, field: ApiField, options?: NormalizeOptions): unknown {
  const type = findFieldType(field);
  if (isEmpty(value, field)) {
    if (!field.isAlwaysWritten) return undefined;
    return options?.keepsEmptyLists && Array.isArray(value) ? value : getZeroValue(field, type);
  }
  if (!type) return value;
  const normalize = (each: unknown) =>
    isObject(each) ? normalizeFields(each, type, options) : each;
  if (field.shape === 'one') return normalize(value);
  if (Array.isArray(value)) return value.map(normalize);
  return Object.fromEntries(
    Object.entries(value as Fields).map(([key, item]) => [key, normalize(item)]),
  );
}

function isEmpty(value: unknown, { shape, type, isPointer }: ApiField): boolean {
  if (value === undefined || value === null) return true;
  if (shape !== 'one') return Object.keys(value).length === 0;
  return !isPointer && value === zeroValues[type];
}

function getZeroValue(field: ApiField, type: ApiType | undefined): unknown {
  if (field.shape !== 'one' || field.isPointer) return null;
  return type ? normalizeFields({}, type) : (zeroValues[field.type] ?? null);
}

function restoreFields(sent: Fields, stored: Fields, type: ApiType): Fields {
  const restored = { ...sent };
  for (const name of new Set([...Object.keys(sent), ...Object.keys(stored)])) {
    const field = listFields(type).get(name);
    const value = field ? restoreField(sent[name], stored[name], field) : sent[name];
    if (value === undefined) delete restored[name];
    else restored[name] = value;
  }
  return restored;
}

function restoreField(sent: unknown, stored: unknown, field: ApiField): unknown {
  if (isSameJson(sent, stored)) return stored;
  const type = field.shape === 'map' ? undefined : findFieldType(field);
  const restore = (next: unknown, old: unknown) =>
    type && isObject(next) ? restoreFields(next, isObject(old) ? old : {}, type) : next;
  // If both sides have contents, comparing them here would only repeat the work of their fields.
  const isNested = type && !isEmpty(sent, field) && !isEmpty(stored, field);
  if (!isNested && deepEqual(normalizeField(sent, field), normalizeField(stored, field)))
    return stored;
  if (!Array.isArray(sent)) return restore(sent, stored);
  return sent.map((each, i) => restore(each, Array.isArray(stored) ? stored[i] : undefined));
}
