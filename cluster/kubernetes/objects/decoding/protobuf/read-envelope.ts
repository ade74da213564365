import { utf8 } from 'course/kit';
import { findWireValue, readWire } from '../../../../protobuf/read-wire.ts';

/** The wrapper around a protobuf-encoded object. */
export interface Envelope {
  readonly apiVersion: string;
  readonly kind: string;
  readonly message: Uint8Array;
}

const prefix = 'k8s\0';

/**
 * Unwraps an `application/vnd.kubernetes.protobuf` body, passed as a binary string. Throws
 * upstream's error messages.
 * Upstream: apimachinery pkg/runtime/serializer/protobuf/protobuf.go and runtime.Unknown.
 */
export function readEnvelope(body: string): Envelope {
  if (body === '') throw new Error('empty data');
  if (!body.startsWith(prefix))
    throw new Error(
      'provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]',
    );
  if (body === prefix) throw new Error('empty body');
  const unknown = createFieldLookup(toBytes(body.slice(prefix.length)));
  const typeMeta = createFieldLookup(unknown(1));
  return { apiVersion: utf8(typeMeta(1)), kind: utf8(typeMeta(2)), message: unknown(2) };
}

/** Parses a message and returns a function that looks up a field's bytes by number. */
function createFieldLookup(bytes: Uint8Array): (number: number) => Uint8Array {
  const fields = readWire(bytes);
  return (fieldNumber) => {
    const value = findWireValue(fields, fieldNumber);
    return value instanceof Uint8Array ? value : new Uint8Array();
  };
}

/** Converts a binary string, with one character per byte, to bytes. */
export function toBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}
