// The `device` variable of a device selector: its type, its size limits and its value.
// Upstream: dynamic-resource-allocation cel/compile.go.
import type { Device, DeviceAttribute } from 'course/kit';
import type { Schema } from '../crd/schema.ts';
import { quantityType, toQuantity } from './functions/quantities.ts';
import { toSemver } from './functions/semver.ts';
import { mapOf, objectOf, stringType, type Type } from './types.ts';
import { fail, typeNameOf, type Value } from './values.ts';

const byDomainAndName = (value: Type) => mapOf(stringType, mapOf(stringType, value));
const fieldTypes = new Map([
  ['driver', stringType],
  ['attributes', byDomainAndName({ name: 'dyn', label: 'any' })],
  ['capacity', byDomainAndName({ name: quantityType })],
]);

export const deviceType: Type = {
  ...objectOf((name) => fieldTypes.get(name)),
  label: 'kubernetes.DRADevice',
};

/** 64 bytes, because the cost estimate allows four for each character. */
const stringSchema: Schema = { type: 'string', maxLength: 16 };
const mapSchema = (value: Schema): Schema => ({ maxProperties: 32, additionalProperties: value });

/** The largest possible device, for estimating a selector's cost. */
export const deviceSchema: Schema = {
  properties: {
    driver: stringSchema,
    attributes: mapSchema(mapSchema(stringSchema)),
    capacity: mapSchema(mapSchema({})),
  },
};

export function toDeviceValue(json: unknown): Value {
  const { driver, attributes = {}, capacity = {} } = json as Device & { driver: string };
  return new Map<Value, Value>([
    ['driver', driver],
    ['attributes', groupByDomain(attributes, driver, toAttributeValue)],
    ['capacity', groupByDomain(capacity, driver, ({ value }) => toQuantity(value))],
  ]);
}

/** Checks a selector's result, because an attribute's type isn't known until it's evaluated. */
export function requireSelectorResult(result: Value): boolean {
  if (typeof result === 'boolean') return result;
  return fail(`CEL result of type ${typeNameOf(result)} could not be converted to bool`);
}

function toAttributeValue({ int, bool, string, version = '' }: DeviceAttribute): Value {
  return int === undefined ? (bool ?? string ?? toSemver(version)) : BigInt(int);
}

function groupByDomain<T>(
  entries: Readonly<Record<string, T>>,
  driver: string,
  convert: (entry: T) => Value,
): Value {
  const domains = new DomainMap();
  for (const [key, entry] of Object.entries(entries)) {
    const slash = key.indexOf('/');
    const domain = slash < 0 ? driver : key.slice(0, slash);
    const name = key.slice(slash + 1);
    domains.set(domain, domains.get(domain).set(name, convert(entry)));
  }
  return domains;
}

/** Treats an unknown domain as empty, so that a selector can test for any vendor's attributes. */
class DomainMap extends Map<Value, Map<Value, Value>> {
  override get(domain: Value): Map<Value, Value> {
    return super.get(domain) ?? new Map();
  }
}
