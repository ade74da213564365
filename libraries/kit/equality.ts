/**
 * API fields that are maps, for which empty and absent mean the same thing. Elsewhere, an empty object is significant:
 * `namespaceSelector: {}` selects every namespace, while omitting it selects none.
 */
const mapFields = new Set([
  'labels',
  'annotations',
  'matchLabels',
  'nodeSelector',
  'data',
  'binaryData',
  'stringData',
  'limits',
  'requests',
  'capacity',
  'allocatable',
  'overhead',
  'hard',
  'used',
  'parameters',
]);

/**
 * Reports whether two API objects, or parts of them, are semantically equal. Absent, undefined and null are all equal, and
 * so is an empty array or an empty map of labels, annotations, requests and the like. Field order doesn't matter, but array
 * order does.
 *
 * Strings are compared literally, so use compareQuantities for quantities. Accepts plain data: objects, arrays, scalars,
 * bigints and bytes.
 * Upstream: apimachinery third_party/forked/golang/reflect/deep_equal.go (Semantic.DeepEqual).
 */
export function deepEqual(a: unknown, b: unknown): boolean {
  return isFieldEqual('', a, b);
}

function isFieldEqual(name: string, a: unknown, b: unknown): boolean {
  if (isEmpty(name, a) || isEmpty(name, b)) return isEmpty(name, a) && isEmpty(name, b);
  if (typeof a !== 'object' || typeof b !== 'object') return a === b;
  if (isList(a) || isList(b)) return isList(a) && isList(b) && areListsEqual(a, b);
  return areFieldsEqual(a as Fields, b as Fields);
}

type Fields = Readonly<Record<string, unknown>>;
type List = readonly unknown[] | Uint8Array;

function isEmpty(name: string, value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (typeof value !== 'object') return false;
  if (isList(value)) return value.length === 0;
  return mapFields.has(name) && Object.keys(value).length === 0;
}

function isList(value: unknown): value is List {
  return Array.isArray(value) || value instanceof Uint8Array;
}

function areListsEqual(a: List, b: List): boolean {
  return (
    a.length === b.length && a.every((item: unknown, i: number) => isFieldEqual('', item, b[i]))
  );
}

function areFieldsEqual(a: Fields, b: Fields): boolean {
  return (
    Object.keys(a).every((name) => isFieldEqual(name, a[name], getOwn(b, name))) &&
    Object.keys(b).every((name) => Object.hasOwn(a, name) || isEmpty(name, b[name]))
  );
}

/** Reads own properties only, because a label may be named `constructor`. */
function getOwn(object: Fields, name: string): unknown {
  return Object.hasOwn(object, name) ? object[name] : undefined;
}
