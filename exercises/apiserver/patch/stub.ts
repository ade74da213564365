import {
  isObject,
  type JsonObject,
  NotImplemented,
  newValue,
  obeyDirectives,
  type PatchSchema,
} from 'course/kit';

/**
 * Returns a copy of the target with a JSON merge patch applied.
 *
 * Upstream: RFC 7386, section 2.
 */
export function mergePatch(target: unknown, patch: JsonObject): JsonObject {
  // TODO step 1, Merge patch (rules 1 to 4).
  throw new NotImplemented('step 1: mergePatch');
}

/**
 * Returns a copy of the object with the fields of a strategic merge patch applied. `schema` describes the fields.
 *
 * Upstream: apimachinery pkg/util/strategicpatch/patch.go, mergeMap.
 * https://github.com/kubernetes/apimachinery/blob/v0.32.0/pkg/util/strategicpatch/patch.go
 */
function mergeFields(object: JsonObject, patch: JsonObject, schema: PatchSchema): JsonObject {
  // TODO step 2, Fields (rules 5 to 8).
  throw new NotImplemented('step 2: mergeFields');
}

/**
 * Returns a list's entries after applying a patch to it. Entries are matched by the value of their `mergeKey` field.
 * `schema` describes the entries' fields.
 *
 * Upstream: apimachinery pkg/util/strategicpatch/patch.go, mergeSlice.
 * https://github.com/kubernetes/apimachinery/blob/v0.32.0/pkg/util/strategicpatch/patch.go
 */
function mergeEntries(
  old: readonly JsonObject[],
  patch: readonly JsonObject[],
  mergeKey: string,
  schema: PatchSchema | undefined,
): JsonObject[] {
  // TODO step 3, Lists by key (rules 9 and 10).
  // TODO step 4, Deleting entries (rules 11 and 12).
  throw new NotImplemented('step 3: mergeEntries');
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
