import { isObject, type JsonObject, newValue, obeyDirectives, type PatchSchema } from 'course/kit';

/**
 * Returns a copy of the target with a JSON merge patch applied.
 *
 * Upstream: RFC 7386, section 2.
 */
export function mergePatch(target: unknown, patch: JsonObject): JsonObject {
  const fields = new Map(Object.entries(isObject(target) ? target : {}));
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) fields.delete(name);
    else if (isObject(value)) fields.set(name, mergePatch(fields.get(name), value));
    else fields.set(name, value);
  }
  return Object.fromEntries(fields);
}

/**
 * Returns a copy of the object with the fields of a strategic merge patch applied. `schema` describes the fields.
 *
 * Upstream: apimachinery pkg/util/strategicpatch/patch.go, mergeMap.
 */
function mergeFields(object: JsonObject, patch: JsonObject, schema: PatchSchema): JsonObject {
  const fields = new Map(Object.entries(object));
  for (const [name, value] of Object.entries(patch)) {
    const old = fields.get(name);
    const field = schema.get(name);
    if (value === null) fields.delete(name);
    else if (isObject(old) && isObject(value))
      fields.set(name, strategicMergePatch(old, value, field?.fields));
    else if (Array.isArray(old) && Array.isArray(value) && field?.strategy === 'merge')
      fields.set(
        name,
        field.mergeKey === undefined
          ? [...new Set([...old, ...value])]
          : mergeEntries(old, value, field.mergeKey, field.fields),
      );
    else fields.set(name, newValue(value));
  }
  return Object.fromEntries(fields);
}

/**
 * Returns a list's entries after applying a patch to it. Entries are matched by the value of their `mergeKey` field.
 * `schema` describes the entries' fields.
 *
 * Upstream: apimachinery pkg/util/strategicpatch/patch.go, mergeSliceWithSpecialElements and mergeSliceWithoutSpecialElements.
 */
function mergeEntries(
  old: readonly JsonObject[],
  patch: readonly JsonObject[],
  mergeKey: string,
  schema: PatchSchema | undefined,
): JsonObject[] {
  const deleted = patch.filter(({ $patch }) => $patch === 'delete').map((entry) => entry[mergeKey]);
  const isReplaced = patch.some(({ $patch }) => $patch === 'replace');
  const entries = isReplaced ? [] : old.filter((entry) => !deleted.includes(entry[mergeKey]));
  for (const entry of patch.filter(({ $patch }) => $patch === undefined)) {
    const place = entries.findIndex((each) => each[mergeKey] === entry[mergeKey]);
    if (place < 0) entries.push(newValue(entry));
    else entries[place] = strategicMergePatch(entries[place]!, entry, schema);
  }
  return entries;
}

/**
 * Returns a copy of the object with a strategic merge patch applied. The apiserver calls this, and so do you for nested objects.
 *
 * Provided: it validates the patch, calls your mergeFields, and orders the entries of merged lists.
 */
export function strategicMergePatch(
  object: JsonObject,
  patch: JsonObject,
  schema: PatchSchema = new Map(),
): JsonObject {
  return obeyDirectives(object, patch, schema, mergeFields);
}
