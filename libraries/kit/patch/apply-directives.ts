import { type Directives, newValue, parseDirectives } from './directives.ts';
import { orderEntries } from './element-order.ts';
import { isObject, type JsonObject } from './json-object.ts';
import type { PatchSchema } from './patch-schema.ts';

/** Returns a copy of the object with a patch's values merged in. */
export type MergeFields = (
  object: JsonObject,
  patch: JsonObject,
  schema: PatchSchema,
) => JsonObject;

/**
 * Returns a copy of an object with a strategic merge patch applied. It validates the patch, applies the directives for this
 * object (`$patch`, `$retainKeys`, `$deleteFromPrimitiveList` and `$setElementOrder`), and leaves the rest to
 * `mergeFields`. List entries keep their `$patch: delete` or `replace`. Throws ApiError 400 if the patch is invalid.
 * Upstream: apimachinery pkg/util/strategicpatch/patch.go, mergeMap.
 */
export function obeyDirectives(
  object: JsonObject,
  patch: JsonObject,
  schema: PatchSchema,
  mergeFields: MergeFields,
): JsonObject {
  const directives = parseDirectives(patch, schema);
  const { action, retained, values } = directives;
  if (action === 'delete') return {};
  if (action === 'replace') return newValue(values);
  const kept = Object.entries(object).filter(([name]) => !retained || retained.includes(name));
  const before = Object.fromEntries(kept);
  const merged = mergeFields(before, values, schema);
  if (!isObject(merged)) return merged;
  const arranged = Object.entries(merged).map(([name, value]) => [
    name,
    Array.isArray(value) ? arrangeList(value, { name, before, directives, schema }) : value,
  ]);
  return Object.fromEntries(arranged);
}

interface MergedList {
  readonly name: string;
  readonly before: JsonObject;
  readonly directives: Directives;
  readonly schema: PatchSchema;
}

/** Removes the deleted primitive values from a list and orders the rest. */
function arrangeList(
  list: readonly unknown[],
  { name, before, directives, schema }: MergedList,
): readonly unknown[] {
  const { deleted, orders, values } = directives;
  const remaining = list.filter((entry) => !deleted.get(name)?.includes(entry));
  const order = orders.get(name);
  const { strategy, mergeKey } = schema.get(name) ?? {};
  const isMerged = strategy === 'merge' && Object.hasOwn(values, name);
  if (!order && !isMerged) return remaining;
  const sources = { before: asList(before[name]), patch: asList(values[name]), order, mergeKey };
  return orderEntries(remaining, sources);
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
