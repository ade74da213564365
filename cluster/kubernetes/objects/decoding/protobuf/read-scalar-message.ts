import { base64, formatMicroTime, formatTime, utf8 } from 'course/kit';
import { findWireValue, readWire, toInteger } from '../../../../protobuf/read-wire.ts';

/**
 * Decodes a protobuf value that is a scalar in JSON, such as a Quantity or a Time.
 * Upstream: generated.proto in apimachinery's packages.
 */
export function readScalarMessage(value: bigint | Uint8Array, type: string): unknown {
  if (typeof value === 'bigint') return type === 'bool' ? value !== 0n : toInteger(value);
  if (type === 'string') return utf8(value);
  if (type === 'bytes') return base64(value);
  return readWrapperMessage(value, type);
}

function readWrapperMessage(bytes: Uint8Array, type: string): unknown {
  const fields = readWire(bytes);
  const find = (number: number) => findWireValue(fields, number);
  const readNumber = (number: number) => toInteger((find(number) as bigint) ?? 0n);
  const readString = (number: number) => utf8((find(number) as Uint8Array) ?? new Uint8Array());
  switch (type) {
    case 'Quantity':
      return readString(1);
    case 'IntOrString':
      return readNumber(1) === 0 ? readNumber(2) : readString(3);
    // A time without the seconds field is null.
    case 'Time':
      return find(1) === undefined ? null : formatTime(readNumber(1) * 1000);
    case 'MicroTime':
      return find(1) === undefined
        ? null
        : formatMicroTime(readNumber(1) * 1000 + readNumber(2) / 1e6);
    case 'Duration':
      return `${readNumber(1) / 1e9}s`;
    case 'ExtraValue':
      return fields.map(({ value }) => utf8(value as Uint8Array));
    // Free-form objects are embedded as JSON.
    default:
      return JSON.parse(readString(1) || 'null');
  }
}
