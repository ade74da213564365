import { fromBase64, parseQuantity } from 'course/kit';
import { parseGoTime } from './parse-go-time.ts';

/**
 * Thrown when a value doesn't match its field's type. `actual` describes the value, and `expected`
 * is the Go type.
 */
export class TypeMismatch extends Error {
  override readonly name = 'TypeMismatch';
  constructor(
    readonly actual: string,
    readonly expected: string,
  ) {
    super(`cannot unmarshal ${actual} into ${expected}`);
  }
}

/** Returns Go's name for a JSON value's type: `array`, `object`, `string`, `number` or `bool`. */
export function describeValue(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

/**
 * Converts a scalar to its stored form. Throws TypeMismatch for the wrong type, and upstream's
 * error for a malformed value.
 * Upstream: apimachinery api/resource/quantity.go, apis/meta/v1/time.go and util/intstr.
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
      return parseGoTime(requireString(value), type);
    case 'bytes':
      return readBase64(requireString(value, '[]uint8'));
    case 'bool':
      if (typeof value === 'boolean') return value;
      throw new TypeMismatch(describeValue(value), 'bool');
    case 'ExtraValue':
      if (Array.isArray(value)) return value.map((each) => requireString(each));
      throw new TypeMismatch(describeValue(value), 'v1.ExtraValue');
    case 'string':
    case 'Duration':
      return requireString(value);
    default:
      return value;
  }
}

function requireString(value: unknown, expected = 'string'): string {
  if (typeof value === 'string') return value;
  throw new TypeMismatch(describeValue(value), expected);
}

/**
 * Validates base64 as Go does. Line breaks are skipped, and an error points to the first invalid
 * character, or else to the start of the last group.
 */
function readBase64(text: string): string {
  const joined = text.replace(/[\r\n]/g, '');
  try {
    fromBase64(joined);
    return joined;
  } catch {
    const invalidIndex = text.search(/[^A-Za-z0-9+/=\r\n]/);
    const offset = invalidIndex >= 0 ? invalidIndex : text.length - (text.length % 4);
    throw new Error(`illegal base64 data at input byte ${offset}`);
  }
}

function readInteger(value: unknown, type: 'int32' | 'int64'): number {
  if (typeof value !== 'number') throw new TypeMismatch(describeValue(value), type);
  const fits = type === 'int32' ? (value | 0) === value : Number.isInteger(value);
  if (fits) return value;
  throw new TypeMismatch(`number ${value}`, type);
}

/** Numbers are accepted too, so `cpu: 1` becomes "1". */
function readQuantity(value: unknown): string {
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value).trim();
  parseQuantity(text);
  return text;
}
