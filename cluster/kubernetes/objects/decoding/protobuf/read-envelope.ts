import { utf8 } from 'course/kit';
import { readWire } from './read-wire.ts';

/** What comes around an object in protobuf. */
export interface Envelope {
  readonly apiVersion: string;
  readonly kind: string;
  readonly message: Uint8Array;
}

const prefix = 'k8s\0';

/**
 * Opens a body of the type `application/vnd.kubernetes.protobuf`, one character a byte. Throws Error with the real server's
 * text. Upstream: apimachinery pkg/runtime/serializer/protobuf/protobuf.go and runtime.Unknown.
 */
export function readEnvelope(body: string): Envelope {
  if (body === '') throw new Error('empty data');
  if (!body.startsWith(prefix))
    throw new Error(
      'provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]',
    );
  if (body === prefix) throw new Error('empty body');
  const unknown = readParts(toBytes(body.slice(prefix.length)));
  const typeMeta = readParts(unknown(1));
  return { apiVersion: utf8(typeMeta(1)), kind: utf8(typeMeta(2)), message: unknown(2) };
}

/** Finds the bytes of a message's fields by their numbers. */
function readParts(bytes: Uint8Array): (number: number) => Uint8Array {
  const fields = readWire(bytes);
  return (wanted) => {
    const value = fields.find(({ number }) => number === wanted)?.value;
    return value instanceof Uint8Array ? value : new Uint8Array();
  };
}

/** Bytes from a text with one character a byte. */
export function toBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}
