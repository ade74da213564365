import { ApiError, invalid, type Patch, type Stored, type Unstructured } from 'course/kit';
import { patchTypedObject } from '#apimachinery';
import { checkObject } from '../../objects/decoding/check-object.ts';
import { writeEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';
import { findCallType, pruneCustom, readJson, readValidation, refuseMediaType } from '../bodies.ts';
import type { WebAnswer } from '../web-request.ts';
import { placeObject } from './sent-metadata.ts';
import { findView } from './views.ts';
import { storeChanged } from './write-objects.ts';

const types: Readonly<Record<string, Patch['type']>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
};

/** `PATCH`: reads, patches and writes. Nobody can come in between. */
export function patchStored(call: ApiCall): WebAnswer {
  const patch = readPatch(call);
  const view = findView(call);
  const before = view.show(call.registry.get(call.info.namespace, call.info.name));
  const { object, warnings } = patchView(call, writeEmptyFields(before), patch);
  call.warn(warnings);
  return storeChanged(call, placeObject(call, object), before);
}

function readPatch({ request }: ApiCall): Patch {
  const [type = ''] = (request.headers['content-type']?.[0] ?? '').split(';');
  const dialect = types[type.trim()];
  if (dialect) return { type: dialect, patch: readJson(request.body) } as Patch;
  throw refuseMediaType([...Object.keys(types), 'application/apply-patch+yaml']);
}

function patchView(call: ApiCall, before: Stored<Unstructured>, patch: Patch) {
  const type = findCallType(call);
  const patched = patchTypedObject(before, patch, { type, merges: call.door.merges });
  try {
    if (patched.kind && patched.kind !== before.kind)
      throw new Error(`kind must be ${before.kind}`);
    return pruneCustom(call, checkObject(patched, type, readValidation(call.query)));
  } catch (error) {
    if (error instanceof ApiError) throw error;
    const badValue = JSON.stringify(patch.patch);
    const detail = (error as Error).message;
    throw invalid({ group: '', kind: '' }, '', [
      { type: 'FieldValueInvalid', field: 'patch', badValue, detail },
    ]);
  }
}
