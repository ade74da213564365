// Maps a CRD's OpenAPI schema to CEL: to types for compiling its validation rules, and to values
// for evaluating them. `spend` charges the evaluation's cost budget.
import { isObject } from 'course/kit';
import type { Schema } from '../crd/schema.ts';
import { spend, traversalCost } from './budget.ts';
import { parseDuration, parseTimestamp } from './functions/times.ts';
import { dyn, listOf, mapOf, objectOf, stringType, type Type } from './types.ts';
import {
  durationType,
  LazyMap,
  listKeyFunctions,
  TypedValue,
  timestampType,
  toValue,
  type Value,
} from './values.ts';

/** The string formats that rules see as another CEL type, with a parser for each. */
const formats = new Map<string | undefined, readonly [string, (text: string) => Value]>([
  ['byte', ['bytes', (text) => Uint8Array.from(atob(text), (each) => each.charCodeAt(0))]],
  ['duration', [durationType, parseDuration]],
  ['date', [timestampType, (text) => parseTimestamp(`${text}T00:00:00Z`)]],
  ['date-time', [timestampType, parseTimestamp]],
]);
const scalars = new Map([
  ['boolean', 'bool'],
  ['integer', 'int'],
  ['number', 'double'],
]);

const keywords =
  /^(true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/;
const escapes: Readonly<Record<string, string>> = {
  __: 'underscores',
  '.': 'dot',
  '-': 'dash',
  '/': 'slash',
};

/**
 * Escapes a property name for use in a rule: `a-b` becomes `a__dash__b`.
 * Upstream: apiserver pkg/cel/escaping.go.
 */
function escapeName(name: string): string {
  return name.replace(/__|[./-]/g, (symbol) => `__${escapes[symbol]}__`);
}

/**
 * Returns the schema of the property that a rule selects by its escaped name. A keyword can be
 * written as is, or as `__namespace__`.
 */
export function findPropertySchema(schema: Schema, escapedName: string): Schema | undefined {
  const keyword = /^__(\w+)__$/.exec(escapedName)?.[1] ?? '';
  return Object.entries(listProperties(schema)).find(
    ([name]) => escapeName(name) === escapedName || (name === keyword && keywords.test(name)),
  )?.[1];
}

const stringSchema: Schema = { type: 'string' };
const embeddedResourceFields: Readonly<Record<string, Schema>> = {
  apiVersion: stringSchema,
  kind: stringSchema,
  metadata: { type: 'object', properties: { name: stringSchema, generateName: stringSchema } },
};

function listProperties(schema: Schema): Readonly<Record<string, Schema>> {
  const { properties = {} } = schema;
  return schema['x-kubernetes-embedded-resource']
    ? { ...properties, ...embeddedResourceFields }
    : properties;
}

/**
 * Returns the CEL type for a schema, or undefined if rules can't access such a value.
 * Upstream: apiserver pkg/cel/common/schemas.go.
 */
export function typeOfSchema(schema: Schema): Type | undefined {
  const { type = '', format, items, additionalProperties: additional } = schema;
  if (schema['x-kubernetes-int-or-string']) return dyn;
  if (type === 'string') return { name: formats.get(format)?.[0] ?? 'string' };
  if (scalars.has(type)) return { name: scalars.get(type)! };
  const inner = type === 'array' ? items : additional;
  if (typeof inner === 'object') {
    const entry = typeOfSchema(inner);
    return entry && (type === 'array' ? listOf(entry) : mapOf(stringType, entry));
  }
  if (type !== 'object') return undefined;
  return objectOf((escapedName) => {
    const property = findPropertySchema(schema, escapedName);
    return property && typeOfSchema(property);
  });
}

/**
 * Converts JSON to a CEL value according to its schema.
 * Upstream: apiserver pkg/cel/common/values.go.
 */
export function toSchemaValue(json: unknown, schema: Schema): Value {
  const { type, format, items = {}, additionalProperties: additional } = schema;
  spend(0.1);
  if (typeof json === 'number' && type === 'number') return json;
  if (typeof json === 'string') return formats.get(format)?.[1](json) ?? json;
  if (Array.isArray(json))
    return registerListKeys(
      json.map((each) => toSchemaValue(each, items)),
      schema,
    );
  if (!isObject(json)) return toValue(json);
  const fields = Object.entries(json).filter(([, each]) => each !== undefined);
  if (typeof additional === 'object')
    return new Map(fields.map(([name, each]) => [name, toSchemaValue(each, additional)]));
  return new LazyObject(
    fields.filter(([, each]) => each !== null),
    listProperties(schema),
  );
}

/** An object whose fields are converted lazily, so a rule only pays for those it reads. */
class LazyObject extends LazyMap {
  constructor(fields: readonly [string, unknown][], schemas: Readonly<Record<string, Schema>>) {
    const getters = fields.map(([name, json]) => {
      let cached: Value | undefined;
      const getValue = () => {
        cached ??= Object.hasOwn(schemas, name)
          ? toSchemaValue(json, schemas[name]!)
          : toValue(json);
        return cached;
      };
      return [escapeName(name), getValue] as const;
    });
    spend(fields.length / 10);
    super(Object.fromEntries(getters));
  }

  override get(name: Value): Value | undefined {
    const keyword = String(name).slice(2, -2);
    return super.get(name === `__${keyword}__` && keywords.test(keyword) ? keyword : name);
  }
}

function registerListKeys(list: readonly Value[], schema: Schema): readonly Value[] {
  const keys = schema['x-kubernetes-list-map-keys']?.map(escapeName);
  if (schema['x-kubernetes-list-type'] === 'set') listKeyFunctions.set(list, canonicalKey);
  else if (keys)
    listKeyFunctions.set(list, (entry) =>
      canonicalKey(keys.map((key) => (entry as LazyObject).get(key) ?? null)),
    );
  return list;
}

/** Returns a string that's the same for equal values. */
function canonicalKey(value: Value): string {
  spend(0.1 + traversalCost(value));
  if (value instanceof TypedValue) return String(value.value);
  if (Array.isArray(value)) return `[${value.map(canonicalKey)}]`;
  if (!(value instanceof Map)) return JSON.stringify(String(value));
  return `{${[...value.keys()].sort().map((key) => canonicalKey([key, value.get(key)]))}}`;
}
