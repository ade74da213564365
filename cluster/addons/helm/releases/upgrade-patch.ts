import { isObject, type JsonObject, type PatchSchema } from 'course/kit';

/**
 * The patch that brings an object from one release to the next. It names all that the new release says, and deletes what only the
 * old one said. So whatever others have added to the object in the meantime stays.
 *
 * Upstream: apimachinery pkg/util/strategicpatch/patch.go, CreateThreeWayMergePatch. Without a schema it is a JSON merge patch.
 */
export function upgradePatch(from: JsonObject, to: JsonObject, schema?: PatchSchema): JsonObject {
  const patch = new Map(Object.entries(to));
  for (const [name, old] of Object.entries(from)) {
    const now = patch.get(name);
    const field = schema?.get(name);
    if (now === undefined) patch.set(name, null);
    else if (isObject(old) && isObject(now)) patch.set(name, upgradePatch(old, now, field?.fields));
    else if (Array.isArray(old) && Array.isArray(now) && field?.strategy === 'merge') {
      const gone = old.filter((value) => !now.includes(value));
      if (field.mergeKey) patch.set(name, patchEntries(old, now, field.mergeKey, field.fields));
      else if (gone.length > 0) patch.set(`$deleteFromPrimitiveList/${name}`, gone);
    }
  }
  return Object.fromEntries(patch);
}

function patchEntries(
  old: readonly JsonObject[],
  now: readonly JsonObject[],
  key: string,
  schema: PatchSchema | undefined,
): JsonObject[] {
  const find = (entries: readonly JsonObject[], entry: JsonObject) =>
    entries.find((each) => each[key] === entry[key]);
  const gone = old.filter((entry) => !find(now, entry));
  return [
    ...now.map((entry) => upgradePatch(find(old, entry) ?? {}, entry, schema)),
    ...gone.map((entry) => ({ [key]: entry[key], $patch: 'delete' })),
  ];
}
