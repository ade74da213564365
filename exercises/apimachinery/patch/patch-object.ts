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
import { applyOperations } from './json-patch.ts';
import { readPatchSchema } from './patch-schema.ts';
import { refuseOperation, refuseStrategicPatch } from './refusals.ts';

/** What patches need of the exercise apiserver/patch. `plainPatches` can stand in for it. */
export type MergePatches = Pick<
  typeof import('#exercise/apiserver/patch'),
  'mergePatch' | 'strategicMergePatch'
>;

/**
 * Makes copies of a resource's objects with patches applied, for the components of the cluster. They throw only ApiError: 400 for
 * a patch that makes no sense, 422 for a JSON Patch that does not fit the object, 415 for a strategic merge patch of a custom
 * resource, and 500 if the part that merges fails, so that its mistake is not taken for one of the component.
 */
export function makePatcher(merges: MergePatches): Patcher {
  return (object, patch, resource) => {
    const isKnown = Object.hasOwn(apiResources, resource);
    const type = isKnown ? findResourceType(resource) : undefined;
    try {
      return patchTypedObject(object, patch, { type, merges });
    } catch (error) {
      if (error instanceof ApiError) throw error;
      const message = `apiserver/patch failed: ${error}`;
      throw new ApiError({ code: 500, reason: 'InternalError', message });
    }
  };
}

/** With what an object is patched. */
export interface PatchTools {
  /** For example that of a Deployment's Scale. A custom resource has no type. */
  readonly type: ApiType | undefined;
  readonly merges: MergePatches;
}

/** Patches an object by its type. */
export function patchTypedObject(
  object: Unstructured,
  patch: Patch,
  tools: PatchTools,
): Unstructured {
  const patched = applyPatch(object, patch, tools);
  if (!isObject(patched)) throw new Error(`a ${patch.type} patch gave no object`);
  refuseDepth(patched);
  // As if it had been sent: the result shares nothing with the object or the patch.
  return JSON.parse(JSON.stringify(patched));
}

function refuseDepth(patched: object): void {
  try {
    checkDepth(patched);
  } catch (error) {
    throw refuseOperation((error as Error).message);
  }
}

function applyPatch(object: Unstructured, patch: Patch, { type, merges }: PatchTools): unknown {
  if (patch.type === 'json') {
    const result = applyOperations(object, patch.patch);
    if (isObject(result)) return result;
    throw refuseOperation('the result is no object');
  }
  if (patch.type !== 'merge' && patch.type !== 'strategic')
    throw badRequest(`there is no patch of the type ${JSON.stringify((patch as Patch).type)}`);
  if (!isObject(patch.patch)) throw badRequest(`a ${patch.type} patch must be an object`);
  if (patch.type === 'merge') return merges.mergePatch(object, patch.patch);
  if (!type) throw refuseStrategicPatch();
  return merges.strategicMergePatch({ ...object }, patch.patch, readPatchSchema(type));
}
