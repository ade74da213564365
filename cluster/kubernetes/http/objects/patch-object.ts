import { ApiError, invalid, type Patch, type Stored, type Unstructured } from 'course/kit';
import { invalidValue, patchTypedObject } from '#apimachinery';
import { checkObject } from '../../objects/decoding/check-object.ts';
import { normalizeEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';
import {
  findCallType,
  getFieldValidation,
  parseJsonBody,
  pruneCustomResource,
  unsupportedMediaTypeError,
} from '../decode-body.ts';
import type { WebResponse } from '../web-request.ts';
import { normalizeMetadata } from './request-metadata.ts';
import { findView } from './views.ts';
import { storeChanged } from './write-objects.ts';

const patchTypes: Readonly<Record<string, Patch['type']>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
};

/** Handles `PATCH`. The read, patch and write are synchronous, so no other write can interleave. */
export function handlePatch(call: ApiCall): WebResponse {
  const patch = readPatch(call);
  const view = findView(call);
  const before = view.show(call.registry.get(call.info.namespace, call.info.name));
  const { object, warnings } = patchView(call, normalizeEmptyFields(before), patch);
  call.warn(warnings);
  return storeChanged(call, normalizeMetadata(call, object), before);
}

function readPatch({ request }: ApiCall): Patch {
  const [type = ''] = (request.headers['content-type']?.[0] ?? '').split(';');
  const patchType = patchTypes[type.trim()];
  if (patchType) return { type: patchType, patch: parseJsonBody(request.body) } as Patch;
  throw unsupportedMediaTypeError([...Object.keys(patchTypes), 'application/apply-patch+yaml']);
}

function patchView(call: ApiCall, before: Stored<Unstructured>, patch: Patch) {
  const type = findCallType(call);
  const patched = patchTypedObject(before, patch, { type, merges: call.apiserver.merges });
  try {
    if (patched.kind && patched.kind !== before.kind)
      throw new Error(`kind must be ${before.kind}`);
    return pruneCustomResource(call, checkObject(patched, type, getFieldValidation(call.query)));
  } catch (error) {
    if (error instanceof ApiError) throw error;
    const badValue = JSON.stringify(patch.patch);
    const detail = (error as Error).message;
    throw invalid({ group: '', kind: '' }, '', [invalidValue('patch', badValue, detail)]);
  }
}
