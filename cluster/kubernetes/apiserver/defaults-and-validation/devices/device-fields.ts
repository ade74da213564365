// Rules for the fields that several resource.k8s.io kinds share.
// Upstream: kubernetes pkg/apis/resource/validation/validation.go.
import { type DeviceConfiguration, type FieldError, isObject } from 'course/kit';
import { requiredValue, validateString } from '#apimachinery';
import { fields, type Rule, required } from '../fields/rules.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import {
  duplicateIf,
  invalidIf,
  validateEach,
  validateMaxItems,
  validateMaxLength,
} from '../fields/validators.ts';
import { validateDriverName } from '../storage/volume-fields.ts';

/** The limit for most lists, such as requests, selectors and results. */
export const maxEntries = 32;
/** The limit for a CEL expression or a driver's own JSON. */
export const maxEmbeddedBytes = 10 * 1024;

const identifierMessage =
  "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')";

/** Creates a rule for a list of at most `max` entries. */
export function listOf<T>(rule: Rule<T>, max = maxEntries): Rule<readonly T[] | undefined> {
  return (path, list = []) => [
    ...validateEach(path, list, rule),
    ...validateMaxItems(path, list.length, max),
  ];
}

/** Like `listOf`, but the entries, or their `key` fields, must also be unique. */
export function setOf<T>(
  rule: Rule<T>,
  max = maxEntries,
  key?: keyof T & string,
): Rule<readonly T[] | undefined> {
  return (path, list = []) => [
    ...listOf(rule, max)(path, list),
    ...validateUnique(
      path,
      list.map((entry) => (key ? (entry[key] ?? '') : entry)),
      key,
    ),
  ];
}

/** Reports each key that an earlier entry has too. `name` is the entries' key field. */
export function validateUnique(
  path: string,
  keys: readonly unknown[],
  name?: string,
): FieldError[] {
  const seen = new Set<unknown>();
  return validateEach(path, keys, (entryPath, key) => {
    const errors = duplicateIf(seen.has(key), name ? `${entryPath}.${name}` : entryPath, key);
    seen.add(key);
    return errors;
  });
}

export function maxBytes(max: number): Rule<string | undefined> {
  return (path, text = '') => validateMaxLength(path, new TextEncoder().encode(text).length, max);
}

export const positive: Rule<number | undefined> = (path, value = 0) =>
  invalidIf(value <= 0, path, value, 'must be greater than zero');

export const nonNegative: Rule<number | undefined> = (path, value = 0) =>
  invalidIf(value < 0, path, value, 'must be greater than or equal to zero');

export const poolName = required<string>((path, name) => [
  ...maxBytes(253)(path, name),
  ...name.split('/').flatMap((part) => validateString(path, part, dnsSubdomain)),
]);

const identifier: Rule<string> = (path, name) => [
  ...maxBytes(32)(path, name),
  ...invalidIf(!/^[A-Za-z_]\w*$/.test(name), path, name, identifierMessage),
];

/** The name of an attribute or capacity: `model`, or `example.com/model`. */
export const attributeName = required<string>((path, name) => {
  const parts = name.split('/');
  if (parts.length === 1) return identifier(path, name);
  // Upstream doesn't check names with several slashes.
  if (parts.length > 2) return [];
  return [
    ...required<string>(validateDriverName, 'the domain must not be empty')(path, parts[0]),
    ...required(identifier, 'the name must not be empty')(path, parts[1]),
  ];
}, 'name required');

/** An object that only the driver understands. */
export const embeddedJson: Rule<unknown> = (path, value) => {
  if (value === undefined || value === null) return [requiredValue(path)];
  const tooLong = maxBytes(maxEmbeddedBytes)(path, JSON.stringify(value));
  if (tooLong.length > 0) return tooLong;
  return invalidIf(!isObject(value), path, '<value omitted>', 'must be a valid JSON object');
};

export const opaque = required(
  fields<NonNullable<DeviceConfiguration['opaque']>>({
    driver: validateDriverName,
    parameters: embeddedJson,
  }),
);
