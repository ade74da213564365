import { isObject, type JsonObject, newValue, obeyDirectives, type PatchSchema } from 'course/kit';
import type { MergePatches } from './patch-object.ts';

/**
 * Simplified merge patches for clusters that run without the exercise apiserver/patch. A list
 * element replaces the old element with the same key instead of being merged with it.
 */
export const fallbackMergePatches: MergePatches = {
  mergePatch: (target, patch) => mergeObjects(target as JsonObject, patch),
  strategicMergePatch: mergeObjects,
};

function mergeObjects(
  object: JsonObject,
  patch: JsonObject,
  schema: PatchSchema = new Map(),
): JsonObject {
  return obeyDirectives(object, patch, schema, (before, values) => {
    const changed = Object.entries(values).map(([name, value]) => {
      const { strategy, mergeKey, fields } = schema.get(name) ?? {};
      const old = Object.hasOwn(before, name) ? before[name] : undefined;
      if (isObject(old) && isObject(value)) return [name, mergeObjects(old, value, fields)];
      if (strategy !== 'merge' || !Array.isArray(old) || !Array.isArray(value))
        return [name, value];
      const getKey = (entry: unknown) => (mergeKey && isObject(entry) ? entry[mergeKey] : entry);
      return [name, [...new Map([...old, ...value].map((each) => [getKey(each), each])).values()]];
    });
    return newValue({ ...before, ...Object.fromEntries(changed) });
  });
}
