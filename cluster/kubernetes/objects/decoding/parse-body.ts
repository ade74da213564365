import { ApiError, isObject, type JsonObject } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { parseJson } from './json/parse-json.ts';
import { readEnvelope, toBytes } from './protobuf/read-envelope.ts';
import { readMessage } from './protobuf/read-message.ts';
import { describeValue } from './read-scalar.ts';

/** A request body that has been parsed far enough to determine its type. */
export interface ParsedBody {
  /** Empty if the client didn't set it. */
  readonly apiVersion: string;
  readonly kind: string;
  readonly duplicateKeys: ReadonlyMap<object, readonly string[]>;
  /** Decodes the rest of the body. Protobuf requires a type. */
  readonly read: (type: ApiType | undefined) => JsonObject;
}

const parsers: Readonly<Record<string, (body: string) => ParsedBody>> = {
  'application/json': parseJsonBody,
  'application/vnd.kubernetes.protobuf': parseProtobufBody,
};

/**
 * Parses a body according to its content type. Throws ApiError 415 for an unsupported type, and
 * Error for a malformed body.
 */
export function parseBody(contentType: string, body: string): ParsedBody {
  const [mediaType = ''] = contentType.split(';');
  const parser = parsers[mediaType.trim().toLowerCase() || 'application/json'];
  if (parser) return parser(body);
  const accepted = 'application/json, application/yaml, application/vnd.kubernetes.protobuf';
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted}`;
  throw new ApiError({ code: 415, reason: 'UnsupportedMediaType', message });
}

/** Upstream: apimachinery pkg/runtime/serializer/json/meta.go. */
function parseJsonBody(body: string): ParsedBody {
  try {
    const { value, duplicateKeys } = parseJson(new TextDecoder().decode(toBytes(body)));
    if (!isObject(value)) throw unmarshalError(value, 'value', 'runtime.TypeMeta');
    const [apiVersion, kind] = ['apiVersion', 'kind'].map((name) => {
      const text = value[name] ?? '';
      if (typeof text === 'string') return text;
      throw unmarshalError(text, `struct field .${name}`, 'string');
    });
    return { apiVersion: apiVersion!, kind: kind!, duplicateKeys, read: () => value };
  } catch (error) {
    const { message } = error as Error;
    throw new Error(`couldn't get version/kind; json parse error: ${message}`);
  }
}

function unmarshalError(value: unknown, target: string, expected: string): Error {
  const actual = value === null ? 'null' : describeValue(value);
  return new Error(`json: cannot unmarshal ${actual} into Go ${target} of type ${expected}`);
}

function parseProtobufBody(body: string): ParsedBody {
  const { apiVersion, kind, message } = readEnvelope(body);
  return {
    apiVersion,
    kind,
    duplicateKeys: new Map(),
    read(type) {
      if (type) return { apiVersion, kind, ...readMessage(message, type) };
      throw new Error(`no kind "${kind}" is registered for version "${apiVersion}"`);
    },
  };
}
