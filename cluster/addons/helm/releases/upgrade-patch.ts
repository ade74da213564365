import { isObject, type JsonObject, type PatchSchema } from 'course/kit';

/**
 * Creates the patch that upgrades an object from one release to the next. The patch sets every
 * field in the new release and deletes those that only the old release had, so fields that others
 * have added in the meantime are preserved.
 *
 * Upstream: apimachinery pkg/util/strategicpatch/patch.go, CreateThreeWayMergePatch. Without a
 * schema, the result is a JSON merge patch.
 */
export function createUpgradePatch(
  from: JsonObject,
  to: JsonObject,
  schema?: PatchSchema,
): JsonObject {
  const patch = new Map(Object.entries(to));
  for (const [name, oldValue] of Object.entries(from)) {
    const newValue = patch.get(name);
    const field = schema?.get(name);
    if (newValue === undefined) patch.set(name, null);
    else if (isObject(oldValue) && isObject(newValue))
      patch.set(name, createUpgradePatch(oldValue, newValue, field?.fields));
    else if (Array.isArray(oldValue) && Array.isArray(newValue) && field?.strategy === 'merge') {
      const removed = oldValue.filter((value) => !newValue.includes(value));
      if (field.mergeKey)
        patch.set(name, createListPatch(oldValue, newValue, field.mergeKey, field.fields));
      else if (removed.length > 0) patch.set(`$deleteFromPrimitiveList/${name}`, removed);
    }
  }
  return Object.fromEntries(patch);
}

function createListPatch(
  oldEntries: readonly JsonObject[],
  newEntries: readonly JsonObject[],
  mergeKey: string,
  schema: PatchSchema | undefined,
): JsonObject[] {
  const find = (entries: readonly JsonObject[], entry: JsonObject) =>
    entries.find((each) => each[mergeKey] === entry[mergeKey]);
  const removed = oldEntries.filter((entry) => !find(newEntries, entry));
  return [
    ...newEntries.map((entry) => createUpgradePatch(find(oldEntries, entry) ?? {}, entry, schema)),
    ...removed.map((entry) => ({ [mergeKey]: entry[mergeKey], $patch: 'delete' })),
  ];
}
