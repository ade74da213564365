import { isObject } from 'course/kit';
import type { Schema } from '../crd/schema.ts';
import { costOf, spend } from './budget.ts';
import { readDuration, readTimestamp } from './functions/times.ts';
import { dyn, listOf, mapOf, objectOf, type Type, text } from './types.ts';
import {
  durationType,
  identities,
  LazyMap,
  Typed,
  timestampType,
  toValue,
  type Value,
} from './values.ts';

/** Texts that rules see as something else, by their `format`. */
const formats = new Map<string | undefined, readonly [string, (text: string) => Value]>([
  ['byte', ['bytes', (text) => Uint8Array.from(atob(text), (each) => each.charCodeAt(0))]],
  ['duration', [durationType, readDuration]],
  ['date', [timestampType, (text) => readTimestamp(`${text}T00:00:00Z`)]],
  ['date-time', [timestampType, readTimestamp]],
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

/** The names by which a rule reaches a property: `a__dash__b` for `a-b`. Upstream: apiserver pkg/cel/escaping.go. */
function escapeName(name: string): string {
  return name.replace(/__|[./-]/g, (sign) => `__${escapes[sign]}__`);
}

/** The schema of what a rule writes after a dot. A keyword can be written as it is, or as `__namespace__`. */
export function findPropertySchema(schema: Schema, written: string): Schema | undefined {
  const plain = /^__(\w+)__$/.exec(written)?.[1] ?? '';
  return Object.entries(listProperties(schema)).find(
    ([name]) => escapeName(name) === written || (name === plain && keywords.test(name)),
  )?.[1];
}

const string: Schema = { type: 'string' };
const ofResources: Readonly<Record<string, Schema>> = {
  apiVersion: string,
  kind: string,
  metadata: { type: 'object', properties: { name: string, generateName: string } },
};

function listProperties(schema: Schema): Readonly<Record<string, Schema>> {
  const { properties = {} } = schema;
  return schema['x-kubernetes-embedded-resource'] ? { ...properties, ...ofResources } : properties;
}

/** The type of `self`; undefined if a rule cannot see such a value. Upstream: apiserver pkg/cel/common/schemas.go. */
export function typeOfSchema(schema: Schema): Type | undefined {
  const { type = '', format, items, additionalProperties: others } = schema;
  if (schema['x-kubernetes-int-or-string']) return dyn;
  if (type === 'string') return { name: formats.get(format)?.[0] ?? 'string' };
  if (scalars.has(type)) return { name: scalars.get(type)! };
  const inner = type === 'array' ? items : others;
  if (typeof inner === 'object') {
    const entry = typeOfSchema(inner);
    return entry && (type === 'array' ? listOf(entry) : mapOf(text, entry));
  }
  if (type !== 'object') return undefined;
  return objectOf((written) => {
    const property = findPropertySchema(schema, written);
    return property && typeOfSchema(property);
  });
}

/** JSON as a rule sees it. Upstream: apiserver pkg/cel/common/values.go. */
export function valueBySchema(json: unknown, schema: Schema): Value {
  const { type, format, items = {}, additionalProperties: others } = schema;
  spend(0.1);
  if (typeof json === 'number' && type === 'number') return json;
  if (typeof json === 'string') return formats.get(format)?.[1](json) ?? json;
  if (Array.isArray(json))
    return identify(
      json.map((each) => valueBySchema(each, items)),
      schema,
    );
  if (!isObject(json)) return toValue(json);
  const fields = Object.entries(json).filter(([, each]) => each !== undefined);
  if (typeof others === 'object')
    return new Map(fields.map(([name, each]) => [name, valueBySchema(each, others)]));
  return new Fields(
    fields.filter(([, each]) => each !== null),
    listProperties(schema),
  );
}

/** An object. A rule pays only for the fields that it looks at. */
class Fields extends LazyMap {
  constructor(fields: readonly [string, unknown][], schemas: Readonly<Record<string, Schema>>) {
    const makers = fields.map(([name, json]) => {
      let made: Value | undefined;
      const make = () => {
        made ??= Object.hasOwn(schemas, name) ? valueBySchema(json, schemas[name]!) : toValue(json);
        return made;
      };
      return [escapeName(name), make] as const;
    });
    spend(fields.length / 10);
    super(Object.fromEntries(makers));
  }

  override get(name: Value): Value | undefined {
    const plain = String(name).slice(2, -2);
    return super.get(name === `__${plain}__` && keywords.test(plain) ? plain : name);
  }
}

function identify(list: readonly Value[], schema: Schema): readonly Value[] {
  const keys = schema['x-kubernetes-list-map-keys']?.map(escapeName);
  if (schema['x-kubernetes-list-type'] === 'set') identities.set(list, spell);
  else if (keys)
    identities.set(list, (entry) => spell(keys.map((key) => (entry as Fields).get(key) ?? null)));
  return list;
}

/** The same text for values that are equal. */
function spell(value: Value): string {
  spend(0.1 + costOf(value));
  if (value instanceof Typed) return String(value.value);
  if (Array.isArray(value)) return `[${value.map(spell)}]`;
  if (!(value instanceof Map)) return JSON.stringify(String(value));
  return `{${[...value.keys()].sort().map((key) => spell([key, value.get(key)]))}}`;
}
