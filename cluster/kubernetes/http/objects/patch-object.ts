import { ApiError, invalid, type Patch, type Stored, type Unstructured } from 'course/kit';
import { invalidValue, patchTypedObject } from '#apimachinery';
import { writeOwners } from '../../objects/apply/owners.ts';
import { checkObject } from '../../objects/decoding/check-object.ts';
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
import { performWrite } from './write-pipeline.ts';

const patchTypes: Readonly<Record<string, Patch['type']>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
};

/** Handles every `PATCH` except a server-side apply. */
export function handlePatch(call: ApiCall): WebResponse {
  const patch = readPatch(call);
  return performWrite(call, {
    stored: call.registry.get(call.info.namespace, call.info.name),
    build(live) {
      // Patching copies the object. Its owners can be most of it, and a subresource ignores them.
      const skipsOwners = call.info.subresource !== '' && patch.type !== 'json';
      const before = skipsOwners ? writeOwners(live!, []) : live;
      const { object, warnings } = patchView(call, before as Stored<Unstructured>, patch);
      call.warn(warnings);
      return { sent: normalizeMetadata(call, object) };
    },
  });
}

function readPatch({ request, resource }: ApiCall): Patch {
  const [header = ''] = (request.headers['content-type']?.[0] ?? '').split(';');
  // A custom resource has no strategic merge patch, not even for its Scale.
  const accepted = Object.keys(patchTypes).filter(
    (each) => !resource.definition || patchTypes[each] !== 'strategic',
  );
  if (!accepted.includes(header.trim()))
    throw unsupportedMediaTypeError([...accepted, 'application/apply-patch+yaml']);
  return { type: patchTypes[header.trim()], patch: parseJsonBody(request.body) } as Patch;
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
