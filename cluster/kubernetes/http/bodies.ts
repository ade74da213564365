import { ApiError, badRequest, type Unstructured, utf8 } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { checkDepth, findKindType } from '#apimachinery';
import { pruneFields, withStandardFields } from '../apiserver/crd/prune-fields.ts';
import type { FieldValidation } from '../objects/decoding/check-object.ts';
import { decodeObject } from '../objects/decoding/decode-object.ts';
import { toBytes } from '../objects/decoding/protobuf/read-envelope.ts';
import type { ApiCall } from './api-call.ts';
import { readBody } from './read-body.ts';

/** What a body holds, and what its sender should hear about it. */
export interface SentObject {
  readonly object: Unstructured;
  readonly warnings: readonly string[];
}

/** Reads the object in a request's body, which has the type that the URL says or this one. Throws ApiError 400 or 415. */
export function readSentObject(
  call: ApiCall,
  type = findCallType(call),
  validation = readValidation(call.query),
): SentObject {
  const { repeated, ...sent } = readBody(call);
  if (validation === 'Strict' && repeated.length > 0) throw refuseRepeated(repeated);
  const { object, warnings } = pruneCustom(
    call,
    decodeObject({ ...sent, validation }, type),
    validation,
  );
  return { object, warnings: [...(validation === 'Warn' ? repeated : []), ...warnings] };
}

/** 400 for fields that stand twice in YAML. */
export function refuseRepeated(repeated: readonly string[]): ApiError {
  const errors = repeated.map((each) => `\n  ${each}`).join('');
  return badRequest(
    `error strict decoding YAML: error converting YAML to JSON: yaml: unmarshal errors:${errors}`,
  );
}

/** Without the fields that the definition of a custom resource does not know. Throws ApiError 400 if the client is strict. */
export function pruneCustom(
  { resource, query, info }: ApiCall,
  sent: SentObject,
  validation = readValidation(query),
): SentObject {
  const schema = resource.definition?.schema?.openAPIV3Schema;
  // A size is the same for all resources.
  if (!schema || info.subresource === 'scale') return sent;
  const unknown: string[] = [];
  const note = (path: string) => unknown.push(`unknown field ${JSON.stringify(path)}`);
  const object = pruneFields(sent.object, withStandardFields(schema), note) as Unstructured;
  if (validation === 'Strict' && unknown.length > 0)
    throw badRequest(
      `${resource.kind} in version ${JSON.stringify(resource.version)} cannot be handled as a ${resource.kind}: strict decoding error: ${unknown.join(', ')}`,
    );
  return { object, warnings: [...sent.warnings, ...(validation === 'Warn' ? unknown : [])] };
}

/** The type of the objects that a call sends and gets; undefined for custom resources. */
export function findCallType({ resource, info }: ApiCall): ApiType | undefined {
  const type = resource.subresources.find(({ name }) => name === info.subresource)?.type;
  if (!type) return findKindType(resource.apiVersion, resource.kind);
  return findKindType(type.group ? `${type.group}/${type.version}` : type.version, type.kind);
}

/** What a client wants done about fields that do not exist. */
export function readValidation(query: URLSearchParams): FieldValidation {
  const asked = query.get('fieldValidation');
  return asked === 'Strict' || asked === 'Ignore' ? asked : 'Warn';
}

/** Reads a body of JSON. Throws ApiError 400. */
export function readJson<T extends object = Unstructured>(body: string): T {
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

/** 415. */
export function refuseMediaType(accepted: readonly string[]): ApiError {
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`;
  return new ApiError({ code: 415, reason: 'UnsupportedMediaType', message });
}
