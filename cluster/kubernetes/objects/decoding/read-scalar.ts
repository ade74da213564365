import { fromBase64, parseQuantity } from 'course/kit';
import { parseGoTime } from './parse-go-time.ts';

/** A value has another type than its field. `found` says what stands there, `wanted` is the name of the type in Go. */
export class TypeMismatch extends Error {
  override readonly name = 'TypeMismatch';
  constructor(
    readonly found: string,
    readonly wanted: string,
  ) {
    super(`cannot unmarshal ${found} into ${wanted}`);
  }
}

/** `array`, `object`, `string`, `number`, `bool`: what Go calls a value of JSON. */
export function describeValue(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

/**
 * A scalar of the API as it is stored. Throws TypeMismatch for a value of the wrong type, and Error with the real server's
 * text for one that cannot be read. Upstream: apimachinery: api/resource/quantity.go, apis/meta/v1/time.go, util/intstr.
 */
export function readScalar(value: unknown, type: string): unknown {
  switch (type) {
    case 'int32':
    case 'int64':
      return readInteger(value, type);
    case 'double':
      if (typeof value === 'number') return value;
      throw new TypeMismatch(describeValue(value), 'float64');
    case 'Quantity':
      return readQuantity(value);
    case 'IntOrString':
      return typeof value === 'string' ? value : readInteger(value, 'int32');
    case 'Time':
    case 'MicroTime':
      return parseGoTime(requireText(value), type);
    case 'bytes':
      return readBase64(requireText(value, '[]uint8'));
    case 'bool':
      if (typeof value === 'boolean') return value;
      throw new TypeMismatch(describeValue(value), 'bool');
    case 'ExtraValue':
      if (Array.isArray(value)) return value.map((each) => requireText(each));
      throw new TypeMismatch(describeValue(value), 'v1.ExtraValue');
    case 'string':
    case 'Duration':
      return requireText(value);
    default:
      return value;
  }
}

function requireText(value: unknown, wanted = 'string'): string {
  if (typeof value === 'string') return value;
  throw new TypeMismatch(describeValue(value), wanted);
}

/** Go skips line breaks. It names the first character that does not belong there, or else the beginning of the last group. */
function readBase64(text: string): string {
  const joined = text.replace(/[\r\n]/g, '');
  try {
    fromBase64(joined);
    return joined;
  } catch {
    const stray = text.search(/[^A-Za-z0-9+/=\r\n]/);
    const at = stray >= 0 ? stray : text.length - (text.length % 4);
    throw new Error(`illegal base64 data at input byte ${at}`);
  }
}

function readInteger(value: unknown, type: 'int32' | 'int64'): number {
  if (typeof value !== 'number') throw new TypeMismatch(describeValue(value), type);
  const fits = type === 'int32' ? (value | 0) === value : Number.isInteger(value);
  if (fits) return value;
  throw new TypeMismatch(`number ${value}`, type);
}

/** `cpu: 1` means the text "1". */
function readQuantity(value: unknown): string {
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value).trim();
  parseQuantity(text);
  return text;
}
