import { ApiError, badRequest } from 'course/kit';
import { applyObject } from '../../objects/apply/apply-object.ts';
import type { ApiCall } from '../api-call.ts';
import {
  type DecodedBody,
  decodeBody,
  duplicateFieldsError,
  findCallType,
  getFieldValidation,
  parseJsonBody,
} from '../decode-body.ts';
import { parseQueryFlag } from '../query-flag.ts';
import { readBody } from '../read-body.ts';
import type { WebResponse } from '../web-request.ts';
import { respondWithObject } from './format-response.ts';
import { getWriteInfo } from './managed-fields.ts';
import { normalizeMetadata, validateMetadataUpdate } from './request-metadata.ts';
import { getUnsupportedWarnings } from './unsupported-warnings.ts';
import { findApplyView } from './views.ts';
import { findStored, storeNew } from './write-objects.ts';

/** Returns true if the request is a server-side apply. */
export function isApply({ info, request }: Pick<ApiCall, 'info' | 'request'>): boolean {
  const [type = ''] = request.headers['content-type'] ?? [];
  return info.verb === 'patch' && type.startsWith('application/apply-patch+');
}

/** Handles a server-side apply. Creates the object if it doesn't exist. */
export function handleApply(call: ApiCall): WebResponse {
  const { object, warnings } = readAppliedObject(call);
  call.warn(warnings);
  const view = findApplyView(call);
  const live = findStored(call);
  const merged = applyObject({
    ...getWriteInfo(call),
    live: live && view.show(live),
    applied: normalizeMetadata(call, object),
    force: parseQueryFlag(call.query.get('force')),
  });
  if (!live) return storeNew(call, merged);
  validateMetadataUpdate(call, merged, live);
  const written = view.store(call, merged);
  call.warn(getUnsupportedWarnings(call, merged, live));
  return respondWithObject(call, view.show(written));
}

/**
 * Parses the applied object. Unknown fields are always rejected, regardless of `fieldValidation`.
 * Throws ApiError 400 or 500.
 * Upstream: structured-merge-diff typed/validate.go.
 */
function readAppliedObject(call: ApiCall): DecodedBody {
  const validation = getFieldValidation(call.query);
  const { object, warnings } = decodeBody(call, findCallType(call), 'Warn');
  requireType(call);
  const unknownFields = warnings.flatMap((each) => /^unknown field "(.*)"$/.exec(each)?.[1] ?? []);
  if (unknownFields.length > 0) throw unknownFieldsError(call, unknownFields);
  if (validation === 'Strict' && warnings.length > 0) throw duplicateFieldsError(warnings);
  return { object, warnings: validation === 'Warn' ? warnings : [] };
}

/**
 * An apply must include `apiVersion` and `kind`, whereas other requests can infer them from the
 * URL.
 */
function requireType(call: ApiCall): void {
  const { apiVersion = '', kind = '' } = parseJsonBody(readBody(call).body);
  if (apiVersion && kind) return;
  const version = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
  throw badRequest(`invalid object type: ${version}, Kind=${kind}`);
}

function unknownFieldsError({ info, resource }: ApiCall, paths: readonly string[]): ApiError {
  const errors = paths.map((path) => `.${path}: field not declared in schema`);
  const [first] = errors;
  const detail =
    errors.length === 1 ? first : `errors:${errors.map((each) => `\n  ${each}`).join('')}`;
  const target = `${info.namespace}/${info.name}; ${resource.apiVersion}, Kind=${resource.kind}`;
  const message = `failed to create typed patch object (${target}): ${detail}`;
  return new ApiError({ code: 500, message });
}
