import { ApiError, invalid, type Stored, type Unstructured } from 'course/kit';
import { applyObject } from '../../objects/apply/apply-object.ts';
import type { ApiCall } from '../api-call.ts';
import {
  findCallType,
  readSentObject,
  readValidation,
  refuseRepeated,
  type SentObject,
} from '../bodies.ts';
import { isTrue } from '../query-flag.ts';
import type { WebAnswer } from '../web-request.ts';
import { warnOfOnlyStored } from './only-stored.ts';
import { answerStored } from './present.ts';
import { describeWrite } from './track-fields.ts';
import { findAppliedView } from './views.ts';
import { placeObject } from './write-objects.ts';

/** True for a server-side apply: a patch that says all that its manager wants of the object. */
export function isApply({ info, request }: ApiCall): boolean {
  const [type = ''] = request.headers['content-type'] ?? [];
  return info.verb === 'patch' && type.startsWith('application/apply-patch+');
}

/** Server-side apply. What does not exist yet is created. */
export function applyStored(call: ApiCall): WebAnswer {
  requireManager(call.query);
  const { object, warnings } = readApplied(call);
  const view = findAppliedView(call);
  const live = findStored(call);
  const merged = applyObject({
    ...describeWrite(call),
    live: live && view.show(live),
    applied: placeObject(call, object),
    force: isTrue(call.query.get('force')),
  });
  const written = live ? view.store(call, merged) : call.registry.create(merged);
  const said = [...warnings, ...warnOfOnlyStored(call, merged, live)];
  if (live) return answerStored(call, view.show(written), { warnings: said });
  return answerStored(call, view.show(written), { status: 201, warnings: said });
}

/**
 * What is applied has no unknown fields, even if the client does not care. Throws ApiError 400 and 500.
 * Settled by structured-merge-diff typed/validate.go.
 */
function readApplied(call: ApiCall): SentObject {
  const validation = readValidation(call.query);
  const { object, warnings } = readSentObject(call, findCallType(call), 'Warn');
  const unknown = warnings.flatMap((each) => /^unknown field "(.*)"$/.exec(each)?.[1] ?? []);
  if (unknown.length > 0) throw refuseUnknown(call, unknown);
  if (validation === 'Strict' && warnings.length > 0) throw refuseRepeated(warnings);
  return { object, warnings: validation === 'Warn' ? warnings : [] };
}

function refuseUnknown({ info, resource }: ApiCall, paths: readonly string[]): ApiError {
  const errors = paths.map((path) => `.${path}: field not declared in schema`);
  const [first] = errors;
  const why =
    errors.length === 1 ? first : `errors:${errors.map((each) => `\n  ${each}`).join('')}`;
  const what = `${info.namespace}/${info.name}; ${resource.apiVersion}, Kind=${resource.kind}`;
  const message = `failed to create typed patch object (${what}): ${why}`;
  return new ApiError({ code: 500, message });
}

/** Settled by apimachinery pkg/apis/meta/v1/validation/validation.go, ValidatePatchOptions. */
function requireManager(query: URLSearchParams): void {
  if (query.get('fieldManager')) return;
  const detail = 'is required for apply patch';
  throw invalid({ group: 'meta.k8s.io', kind: 'PatchOptions' }, '', [
    { type: 'FieldValueRequired', field: 'fieldManager', detail },
  ]);
}

function findStored({ registry, info }: ApiCall): Stored<Unstructured> | undefined {
  try {
    return registry.get(info.namespace, info.name);
  } catch (error) {
    if (error instanceof ApiError && error.code === 404 && !info.subresource) return undefined;
    throw error;
  }
}
