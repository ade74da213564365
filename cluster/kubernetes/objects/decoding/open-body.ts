import { ApiError, isObject, type JsonObject } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { parseJson } from './json/parse-json.ts';
import { readEnvelope, toBytes } from './protobuf/read-envelope.ts';
import { readMessage } from './protobuf/read-message.ts';
import { describeValue } from './read-scalar.ts';

/** A body of which so much is known that somebody can say which type it has. */
export interface OpenBody {
  /** Empty when the client did not say. */
  readonly apiVersion: string;
  readonly kind: string;
  readonly repeated: ReadonlyMap<object, readonly string[]>;
  /** Protobuf cannot be read without a type. */
  readonly read: (type: ApiType | undefined) => JsonObject;
}

const readers: Readonly<Record<string, (body: string) => OpenBody>> = {
  'application/json': openJson,
  'application/vnd.kubernetes.protobuf': openProtobuf,
};

/** Finds out what a body holds. Throws ApiError 415 for a type that nobody reads here, and Error for a broken body. */
export function openBody(contentType: string, body: string): OpenBody {
  const [mediaType = ''] = contentType.split(';');
  const reader = readers[mediaType.trim().toLowerCase() || 'application/json'];
  if (reader) return reader(body);
  const accepted = 'application/json, application/yaml, application/vnd.kubernetes.protobuf';
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted}`;
  throw new ApiError({ code: 415, reason: 'UnsupportedMediaType', message });
}

/** Upstream: apimachinery pkg/runtime/serializer/json/meta.go. */
function openJson(body: string): OpenBody {
  try {
    const { value, repeated } = parseJson(new TextDecoder().decode(toBytes(body)));
    if (!isObject(value)) throw refuseValue(value, 'value', 'runtime.TypeMeta');
    const [apiVersion, kind] = ['apiVersion', 'kind'].map((name) => {
      const text = value[name] ?? '';
      if (typeof text === 'string') return text;
      throw refuseValue(text, `struct field .${name}`, 'string');
    });
    return { apiVersion: apiVersion!, kind: kind!, repeated, read: () => value };
  } catch (error) {
    const { message } = error as Error;
    throw new Error(`couldn't get version/kind; json parse error: ${message}`);
  }
}

function refuseValue(value: unknown, place: string, wanted: string): Error {
  const found = value === null ? 'null' : describeValue(value);
  return new Error(`json: cannot unmarshal ${found} into Go ${place} of type ${wanted}`);
}

function openProtobuf(body: string): OpenBody {
  const { apiVersion, kind, message } = readEnvelope(body);
  return {
    apiVersion,
    kind,
    repeated: new Map(),
    read(type) {
      if (type) return { apiVersion, kind, ...readMessage(message, type) };
      throw new Error(`no kind "${kind}" is registered for version "${apiVersion}"`);
    },
  };
}
