import { badRequest, utf8 } from 'course/kit';
import { toBytes } from '../objects/decoding/protobuf/read-envelope.ts';
import type { ApiCall } from './api-call.ts';
import { toAsciiJson } from './web-request.ts';

/** A request's body, with YAML converted to JSON. */
export interface RequestBody {
  readonly contentType: string;
  /** One character per byte. */
  readonly body: string;
  /** Errors for fields that appeared twice in the YAML. */
  readonly repeated: readonly string[];
}

/**
 * Returns a request's body, converting YAML to JSON. Throws ApiError 400 for invalid YAML.
 * Upstream: apiserver pkg/endpoints/handlers/patch.go.
 */
export function readBody({ request, apiserver }: ApiCall): RequestBody {
  const [contentType = ''] = request.headers['content-type'] ?? [];
  const { body } = request;
  if (!/^application\/(apply-patch\+)?yaml\b/.test(contentType))
    return { contentType, body, repeated: [] };
  // kubectl sends JSON with a YAML content type.
  if (!apiserver.loadYaml || /^\s*\{/.test(body))
    return { contentType: 'application/json', body, repeated: [] };
  try {
    const { value, duplicateKeys } = apiserver.loadYaml().read(utf8(toBytes(body)));
    return { contentType: 'application/json', body: toAsciiJson(value), repeated: duplicateKeys };
  } catch (error) {
    throw badRequest(`error decoding YAML: ${(error as Error).message}`);
  }
}
