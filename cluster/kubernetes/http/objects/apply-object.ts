import { ApiError, badRequest } from 'course/kit';
import { applyObject } from '../../objects/apply/apply-object.ts';
import type { ApiCall } from '../api-call.ts';
import {
  findCallType,
  readJson,
  readSentObject,
  readValidation,
  refuseRepeated,
  type SentObject,
} from '../bodies.ts';
import { isTrue } from '../query-flag.ts';
import { readBody } from '../read-body.ts';
import type { WebAnswer } from '../web-request.ts';
import { warnOfOnlyStored } from './only-stored.ts';
import { answerStored } from './present.ts';
import { checkChangedMetadata, placeObject } from './sent-metadata.ts';
import { describeWrite } from './track-fields.ts';
import { findAppliedView } from './views.ts';
import { findStored, storeNew } from './write-objects.ts';

/** True for a server-side apply: a patch that says all that its manager wants of the object. */
export function isApply({ info, request }: Pick<ApiCall, 'info' | 'request'>): boolean {
  const [type = ''] = request.headers['content-type'] ?? [];
  return info.verb === 'patch' && type.startsWith('application/apply-patch+');
}

/** Server-side apply. What does not exist yet is created. */
export function applyStored(call: ApiCall): WebAnswer {
  const { object, warnings } = readApplied(call);
  call.warn(warnings);
  const view = findAppliedView(call);
  const live = findStored(call);
  const merged = applyObject({
    ...describeWrite(call),
    live: live && view.show(live),
    applied: placeObject(call, object),
    force: isTrue(call.query.get('force')),
  });
  if (!live) return storeNew(call, merged);
  checkChangedMetadata(call, merged, live);
  const written = view.store(call, merged);
  call.warn(warnOfOnlyStored(call, merged, live));
  return answerStored(call, view.show(written));
}

/**
 * What is applied has no unknown fields, even if the client does not care. Throws ApiError 400 and 500.
 * Upstream: structured-merge-diff typed/validate.go.
 */
function readApplied(call: ApiCall): SentObject {
  const validation = readValidation(call.query);
  const { object, warnings } = readSentObject(call, findCallType(call), 'Warn');
  requireType(call);
  const unknown = warnings.flatMap((each) => /^unknown field "(.*)"$/.exec(each)?.[1] ?? []);
  if (unknown.length > 0) throw refuseUnknown(call, unknown);
  if (validation === 'Strict' && warnings.length > 0) throw refuseRepeated(warnings);
  return { object, warnings: validation === 'Warn' ? warnings : [] };
}

/** Other requests can leave the type to the URL. */
function requireType(call: ApiCall): void {
  const { apiVersion = '', kind = '' } = readJson(readBody(call).body);
  if (apiVersion && kind) return;
  const version = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
  throw badRequest(`invalid object type: ${version}, Kind=${kind}`);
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
