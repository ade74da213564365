import { isObject, type JsonObject, newValue, obeyDirectives, type PatchSchema } from 'course/kit';
import type { MergePatches } from './patch-object.ts';

/**
 * Merge patches for clusters that have no part of the exercise apiserver/patch. An entry of a list takes the place of the old one
 * with the same key: its fields are not merged.
 */
export const plainPatches: MergePatches = {
  mergePatch: (target, patch) => mergePlainly(target as JsonObject, patch),
  strategicMergePatch: mergePlainly,
};

function mergePlainly(
  object: JsonObject,
  patch: JsonObject,
  schema: PatchSchema = new Map(),
): JsonObject {
  return obeyDirectives(object, patch, schema, (before, values) => {
    const changed = Object.entries(values).map(([name, value]) => {
      const { strategy, mergeKey, fields } = schema.get(name) ?? {};
      const old = Object.hasOwn(before, name) ? before[name] : undefined;
      if (isObject(old) && isObject(value)) return [name, mergePlainly(old, value, fields)];
      if (strategy !== 'merge' || !Array.isArray(old) || !Array.isArray(value))
        return [name, value];
      const idOf = (entry: unknown) => (mergeKey && isObject(entry) ? entry[mergeKey] : entry);
      return [name, [...new Map([...old, ...value].map((each) => [idOf(each), each])).values()]];
    });
    return newValue({ ...before, ...Object.fromEntries(changed) });
  });
}
