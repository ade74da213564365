import { badRequest, utf8 } from 'course/kit';
import { toBytes } from '../objects/decoding/protobuf/read-envelope.ts';
import type { ApiCall } from './api-call.ts';

/** The body of a request, as JSON if it came as YAML. */
export interface ReadBody {
  readonly contentType: string;
  /** One character a byte. */
  readonly body: string;
  /** Fields that stood twice in YAML. */
  readonly repeated: readonly string[];
}

/** Upstream: apiserver pkg/endpoints/handlers/patch.go. Throws ApiError 400 for broken YAML. */
export function readBody({ request, door }: ApiCall): ReadBody {
  const [contentType = ''] = request.headers['content-type'] ?? [];
  const { body } = request;
  if (!/^application\/(apply-patch\+)?yaml\b/.test(contentType))
    return { contentType, body, repeated: [] };
  // kubectl sends JSON under the name of YAML.
  if (!door.loadYaml || /^\s*\{/.test(body))
    return { contentType: 'application/json', body, repeated: [] };
  try {
    const { value, duplicateKeys } = door.loadYaml().read(utf8(toBytes(body)));
    return { contentType: 'application/json', body: writeAscii(value), repeated: duplicateKeys };
  } catch (error) {
    throw badRequest(`error decoding YAML: ${(error as Error).message}`);
  }
}

function writeAscii(value: unknown): string {
  return JSON.stringify(value).replace(
    /[\u0080-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
