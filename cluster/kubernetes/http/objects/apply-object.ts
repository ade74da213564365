import { ApiError, badRequest, invalid, type JsonObject, type Unstructured } from 'course/kit';
import { applyDefaults } from '../../apiserver/crd/apply-defaults.ts';
import { markEmptyMetadata } from '../../apiserver/crd/empty-metadata.ts';
import { validateValue } from '../../apiserver/crd/validate-value.ts';
import { applyObject } from '../../objects/apply/apply-object.ts';
import type { FieldManager } from '../../objects/apply/field-manager.ts';
import { isSameJson } from '../../objects/apply/fields/compare-values.ts';
import { checkObject } from '../../objects/decoding/check-object.ts';
import { type ParsedBody, parseBody } from '../../objects/decoding/parse-body.ts';
import type { ApiCall } from '../api-call.ts';
import { duplicateFieldsError, findCallType, getFieldValidation } from '../decode-body.ts';
import { parseQueryFlag } from '../query-flag.ts';
import { readBody } from '../read-body.ts';
import type { WebResponse } from '../web-request.ts';
import { normalizeMetadata, requireName } from './request-metadata.ts';
import { findStored } from './write-objects.ts';
import { performWrite } from './write-pipeline.ts';

/** Returns true if the request is a server-side apply. */
export function isApply({ info, request }: Pick<ApiCall, 'info' | 'request'>): boolean {
  const [type = ''] = request.headers['content-type'] ?? [];
  return info.verb === 'patch' && type.startsWith('application/apply-patch+');
}

/** Handles a server-side apply. Creates the object if it doesn't exist. */
export function handleApply(call: ApiCall): WebResponse {
  const force = parseQueryFlag(call.query.get('force'));
  return performWrite(call, {
    stored: findStored(call, { isApply: true }),
    build(live, fieldManager) {
      const applied = readApplied(call);
      requireType(applied, fieldManager);
      const { definition } = call.resource;
      const isCustomScale = definition && call.info.subresource === 'scale';
      if (isCustomScale && !live?.metadata?.managedFields)
        throw customScaleError(
          'failed to create manager for existing fields: failed to convert live object (/',
        );
      const merged = applyObject(fieldManager, { live, applied, force });
      if (isCustomScale && !isSameJson(merged.spec, live?.spec))
        throw customScaleError(
          `failed to convert new object (${call.info.namespace}/${call.info.name}`,
        );
      const decoded = decodeMerged(call, merged);
      requireName(call, decoded);
      const sent = normalizeMetadata(call, decoded);
      return {
        sent: definition && !call.info.subresource ? markEmptyMetadata(sent, merged) : sent,
        hasOwners: true,
        validate: () => rejectNulls(call, decoded),
      };
    },
  });
}

/** Parses the body without decoding it, because a manager also owns its nulls and zeros. */
function readApplied(call: ApiCall): Unstructured {
  const { contentType, body, repeated } = readBody(call);
  let parsed: ParsedBody;
  try {
    parsed = parseBody(contentType, body);
  } catch (error) {
    if (error instanceof ApiError) throw error;
    throw badRequest(`error decoding YAML: ${(error as Error).message}`);
  }
  const repeatedInJson = [...parsed.duplicateKeys.values()]
    .flat()
    .map((key) => `key ${JSON.stringify(key)} already set in map`);
  const duplicates = [...repeated, ...repeatedInJson];
  const validation = getFieldValidation(call.query);
  if (validation === 'Strict' && duplicates.length > 0) throw duplicateFieldsError(duplicates);
  if (validation === 'Warn') call.warn(duplicates);
  return parsed.read(undefined);
}

/** An apply must include `apiVersion` and `kind`, whereas other requests can leave them out. */
function requireType({ apiVersion, kind }: Unstructured, { empty }: FieldManager): void {
  if (apiVersion === empty.apiVersion && kind === empty.kind) return;
  const version = apiVersion?.includes('/') ? apiVersion : `/${apiVersion ?? ''}`;
  throw badRequest(`invalid object type: ${version}, Kind=${kind ?? ''}`);
}

/** Kubernetes 1.34 fails an apply to a custom resource's Scale, unless it shares the current count. */
function customScaleError(prefix: string): ApiError {
  const message = `${prefix}; autoscaling/v1, Kind=Scale) to proper version: request to convert CR to an invalid group/version: autoscaling/v1`;
  return new ApiError({ code: 500, message });
}

/** Throws ApiError 500, as upstream does, for a malformed value such as a quantity. */
function decodeMerged(call: ApiCall, merged: Unstructured): Unstructured {
  try {
    return checkObject(merged as JsonObject, findCallType(call), 'Ignore').object;
  } catch (error) {
    const { info, resource } = call;
    const target = `${info.namespace}/${info.name}; ${resource.apiVersion}, Kind=${resource.kind}`;
    const message = `failed to convert new object (${target}) to proper version: ${(error as Error).message}`;
    throw new ApiError({ code: 500, message });
  }
}

/**
 * Throws ApiError 422 for a null that a custom resource's schema neither allows nor replaces with a
 * default. Other writes drop such nulls while decoding.
 */
function rejectNulls({ resource, info }: ApiCall, merged: Unstructured): void {
  const schema = resource.definition?.schema?.openAPIV3Schema;
  if (!schema || info.subresource === 'scale') return;
  const { metadata: _, status, ...fields } = merged;
  const withStatus = resource.definition?.subresources?.status ? fields : { ...fields, status };
  const written = info.subresource ? { status } : withStatus;
  if (!containsNull(written)) return;
  const defaulted = applyDefaults(written, schema, { keepsNulls: true });
  const errors = validateValue(defaulted, schema).filter(({ badValue }) => badValue === 'null');
  if (errors.length > 0) throw invalid(resource, info.name, errors);
}

function containsNull(value: unknown): boolean {
  return value === null || (typeof value === 'object' && Object.values(value).some(containsNull));
}
