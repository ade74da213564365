import { badRequest } from '../api-error.ts';
import { isObject, type JsonObject } from './json-object.ts';
import type { FieldSchema, PatchSchema } from './patch-schema.ts';

/** A strategic merge patch's directives for an object. */
export interface Directives {
  /** `$patch`: what happens to the object as a whole. */
  readonly action: 'merge' | 'replace' | 'delete';
  /** `$retainKeys`: the only fields to keep. */
  readonly retained: readonly unknown[] | undefined;
  /** `$setElementOrder/<field>`: list order, by field. */
  readonly orders: ReadonlyMap<string, readonly unknown[]>;
  /** `$deleteFromPrimitiveList/<field>`: primitive values to remove, by field. */
  readonly deleted: ReadonlyMap<string, readonly unknown[]>;
  /** The patch without its directives. */
  readonly values: JsonObject;
}

/** Separates a patch's directives from its values. Throws ApiError 400 if a directive is invalid. */
export function parseDirectives(patch: JsonObject, schema: PatchSchema): Directives {
  const entries = Object.entries(patch);
  const fields = entries.filter(([name]) => !isDirective(name));
  const retained = patch.$retainKeys;
  if (retained !== undefined) {
    const isRetained = (name: string) => Array.isArray(retained) && retained.includes(name);
    if (!fields.every(([name, value]) => value === null || isRetained(name)))
      throw badRequest('invalid patch format of retainKeys');
  }
  const values = fields.map(([name, value]) => [
    name,
    normalizeValue(name, value, schema.get(name)),
  ]);
  return {
    action: parseAction(patch),
    retained: retained as readonly unknown[] | undefined,
    orders: collectLists(
      entries,
      '$setElementOrder',
      'invalid patch format of setElementOrder list',
    ),
    deleted: collectLists(
      entries,
      '$deleteFromPrimitiveList',
      'invalid patch format of primitive list',
    ),
    values: Object.fromEntries(values),
  };
}

/** Returns a copy of a value that a patch adds to an object, with directives and null fields removed. */
export function newValue<T>(value: T): T {
  return dropDirectives(value) as T;
}

function dropDirectives(value: unknown): unknown {
  if (Array.isArray(value))
    return value.filter((entry) => !hasPatchAction(entry, 'delete', 'replace')).map(dropDirectives);
  if (!isObject(value)) return value;
  const kept = Object.entries(value).filter(
    ([name, child]) => !isDirective(name) && !hasPatchAction(child, 'delete') && child !== null,
  );
  return Object.fromEntries(kept.map(([name, child]) => [name, dropDirectives(child)]));
}

function parseAction({ $patch = 'merge' }: JsonObject): Directives['action'] {
  if ($patch === 'merge' || $patch === 'replace' || $patch === 'delete') return $patch;
  throw badRequest(`unknown patch type: ${JSON.stringify($patch)}`);
}

/** Adds `$patch: replace` to an object that the API replaces whole, and checks that merged list entries have their key. */
function normalizeValue(name: string, value: unknown, field: FieldSchema | undefined): unknown {
  if (isObject(value) && field?.strategy === 'replace') return { ...value, $patch: 'replace' };
  if (!Array.isArray(value) || field?.mergeKey === undefined) return value;
  const { mergeKey } = field;
  return value.map((entry) => {
    const { $patch, ...values } = isObject(entry) ? entry : {};
    const action = parseAction({ $patch });
    if (action !== 'replace' && (values[mergeKey] ?? null) === null)
      throw badRequest(`an entry of ${name} does not contain declared merge key: ${mergeKey}`);
    return action === 'merge' ? values : entry;
  });
}

function isDirective(name: string): boolean {
  return /^\$(patch$|retainKeys$|deleteFromPrimitiveList\b|setElementOrder\b)/.test(name);
}

function hasPatchAction(value: unknown, ...actions: string[]): boolean {
  return isObject(value) && actions.some((action) => value.$patch === action);
}

function collectLists(entries: readonly [string, unknown][], prefix: string, errorMessage: string) {
  const matching = entries.filter(([name]) => name.startsWith(prefix));
  return new Map(
    matching.map(([name, list]) => {
      const [, field] = name.split(/\/(.*)/s);
      if (!field || !Array.isArray(list)) throw badRequest(errorMessage);
      return [field, list as readonly unknown[]];
    }),
  );
}
