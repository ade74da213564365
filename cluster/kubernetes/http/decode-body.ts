import { ApiError, badRequest, type Unstructured, utf8 } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { checkDepth, findKindType } from '#apimachinery';
import { pruneFields, withStandardFields } from '../apiserver/crd/prune-fields.ts';
import type { FieldValidation } from '../objects/decoding/check-object.ts';
import { decodeObject } from '../objects/decoding/decode-object.ts';
import { toBytes } from '../objects/decoding/protobuf/read-envelope.ts';
import type { ApiCall } from './api-call.ts';
import { readBody } from './read-body.ts';

/** A decoded request body and any warnings for its sender. */
export interface DecodedBody {
  readonly object: Unstructured;
  readonly warnings: readonly string[];
}

/**
 * Decodes the object in a request's body as `type`, which defaults to the type that the URL
 * implies. Throws ApiError 400 or 415.
 */
export function decodeBody(
  call: ApiCall,
  type = findCallType(call),
  validation = getFieldValidation(call.query),
): DecodedBody {
  const { repeated, ...sent } = readBody(call);
  if (validation === 'Strict' && repeated.length > 0) throw duplicateFieldsError(repeated);
  const { object, warnings } = pruneCustomResource(
    call,
    decodeObject({ ...sent, validation }, type),
    validation,
  );
  return { object, warnings: [...(validation === 'Warn' ? repeated : []), ...warnings] };
}

/** Creates the 400 error for duplicate fields in YAML. */
export function duplicateFieldsError(repeated: readonly string[]): ApiError {
  const errors = repeated.map((each) => `\n  ${each}`).join('');
  return badRequest(
    `error strict decoding YAML: error converting YAML to JSON: yaml: unmarshal errors:${errors}`,
  );
}

/**
 * Removes the fields that aren't in a custom resource's schema. With strict validation, throws
 * ApiError 400 instead.
 */
export function pruneCustomResource(
  { resource, query, info }: ApiCall,
  sent: DecodedBody,
  validation = getFieldValidation(query),
): DecodedBody {
  const schema = resource.definition?.schema?.openAPIV3Schema;
  // The Scale object is the same for all resources.
  if (!schema || info.subresource === 'scale') return sent;
  const unknownFields: string[] = [];
  const onUnknownField = (path: string) =>
    unknownFields.push(`unknown field ${JSON.stringify(path)}`);
  const object = pruneFields(
    sent.object,
    withStandardFields(schema),
    onUnknownField,
  ) as Unstructured;
  if (validation === 'Strict' && unknownFields.length > 0)
    throw badRequest(
      `${resource.kind} in version ${JSON.stringify(resource.version)} cannot be handled as a ${resource.kind}: strict decoding error: ${unknownFields.join(', ')}`,
    );
  return { object, warnings: [...sent.warnings, ...(validation === 'Warn' ? unknownFields : [])] };
}

/**
 * Returns the type of the objects that a call sends and receives, or undefined for custom
 * resources.
 */
export function findCallType({ resource, info }: ApiCall): ApiType | undefined {
  const type = resource.subresources.find(({ name }) => name === info.subresource)?.type;
  if (!type) return findKindType(resource.apiVersion, resource.kind);
  return findKindType(type.group ? `${type.group}/${type.version}` : type.version, type.kind);
}

/** Returns how the client wants unknown fields to be handled. */
export function getFieldValidation(query: URLSearchParams): FieldValidation {
  const requested = query.get('fieldValidation');
  return requested === 'Strict' || requested === 'Ignore' ? requested : 'Warn';
}

/** Parses a JSON body. Throws ApiError 400. */
export function parseJsonBody<T extends object = Unstructured>(body: string): T {
  try {
    const value = JSON.parse(utf8(toBytes(body)));
    checkDepth(value);
    if (typeof value === 'object' && value !== null) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError))
      throw badRequest(`the object provided is unrecognized: ${(error as Error).message}`);
  }
  throw badRequest('the object provided is unrecognized (must be of type JSON)');
}

/** Creates the 415 error that lists the accepted media types. */
export function unsupportedMediaTypeError(accepted: readonly string[]): ApiError {
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`;
  return new ApiError({ code: 415, reason: 'UnsupportedMediaType', message });
}
