import {
  ApiError,
  apiResources,
  badRequest,
  isObject,
  type Patch,
  type Patcher,
  type Unstructured,
} from 'course/kit';
import type { ApiType } from '../schema/api-type.ts';
import { findResourceType } from '../schema/schema.ts';
import { checkDepth } from './depth.ts';
import { applyJsonPatch } from './json-patch.ts';
import { invalidOperationError, unsupportedStrategicPatchError } from './patch-errors.ts';
import { getPatchSchema } from './patch-schema.ts';

/**
 * The merge functions from the exercise apiserver/patch. `fallbackMergePatches` can be used in
 * their place.
 */
export type MergePatches = Pick<
  typeof import('#exercise/apiserver/patch'),
  'mergePatch' | 'strategicMergePatch'
>;

/**
 * Creates the function with which cluster components patch a copy of an object. It throws only
 * ApiError: 400 for a malformed patch, 422 for a JSON Patch that can't be applied, 415 for a
 * strategic merge patch on a custom resource, and 500 if a merge function fails, so that its bug
 * isn't blamed on the component.
 */
export function createPatcher(merges: MergePatches): Patcher {
  return (object, patch, resource) => {
    const isBuiltIn = Object.hasOwn(apiResources, resource);
    const type = isBuiltIn ? findResourceType(resource) : undefined;
    try {
      return patchTypedObject(object, patch, { type, merges });
    } catch (error) {
      if (error instanceof ApiError) throw error;
      const message = `apiserver/patch failed: ${error}`;
      throw new ApiError({ code: 500, reason: 'InternalError', message });
    }
  };
}

export interface PatchContext {
  /** The object's type, such as that of a Deployment's Scale. Undefined for a custom resource. */
  readonly type: ApiType | undefined;
  readonly merges: MergePatches;
}

/** Returns a patched copy of an object whose API type the caller provides. */
export function patchTypedObject(
  object: Unstructured,
  patch: Patch,
  context: PatchContext,
): Unstructured {
  const patched = applyPatch(object, patch, context);
  if (!isObject(patched)) throw new Error(`a ${patch.type} patch gave no object`);
  rejectIfTooDeep(patched);
  // Round-trip through JSON, as a network call would, so the result shares nothing with the object
  // or the patch.
  return JSON.parse(JSON.stringify(patched));
}

function rejectIfTooDeep(patched: object): void {
  try {
    checkDepth(patched);
  } catch (error) {
    throw invalidOperationError((error as Error).message);
  }
}

function applyPatch(object: Unstructured, patch: Patch, { type, merges }: PatchContext): unknown {
  if (patch.type === 'json') {
    const result = applyJsonPatch(object, patch.patch);
    if (isObject(result)) return result;
    throw invalidOperationError('the result is no object');
  }
  if (patch.type !== 'merge' && patch.type !== 'strategic')
    throw badRequest(`there is no patch of the type ${JSON.stringify((patch as Patch).type)}`);
  if (!isObject(patch.patch)) throw badRequest(`a ${patch.type} patch must be an object`);
  if (patch.type === 'merge') return merges.mergePatch(object, patch.patch);
  if (!type) throw unsupportedStrategicPatchError();
  return merges.strategicMergePatch({ ...object }, patch.patch, getPatchSchema(type));
}
