import { base64, fromBase64 } from 'course/kit';
import { WireError } from './wire.ts';

/** Encodes bytes as base64 without Buffer, which a new realm doesn't have. */
export function encodeBytes(bytes: Uint8Array): string {
  return base64(bytes);
}

/** Decodes base64. Throws WireError if the input is invalid. */
export function decodeBytes(text: string): Uint8Array {
  try {
    return fromBase64(text);
  } catch (error) {
    throw new WireError((error as Error).message);
  }
}
