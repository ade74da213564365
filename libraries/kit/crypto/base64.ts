import { type Alphabet, decodeText, encodeBytes } from './radix.ts';

const lettersAndDigits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const standard: Alphabet = { characters: `${lettersAndDigits}+/`, bits: 6, group: 4 };
const urlSafe: Alphabet = { characters: `${lettersAndDigits}-_`, bits: 6, group: 0 };

/** Encodes bytes as padded base64, the format of a Secret's `data`. A string is first encoded as UTF-8. See RFC 4648, section 4. */
export function base64(data: string | Uint8Array): string {
  return encodeBytes(data, standard);
}

/** Decodes padded base64, or throws Error `illegal base64 data at input byte N`. */
export function fromBase64(text: string): Uint8Array {
  return decodeText(text, standard);
}

/**
 * Encodes bytes as unpadded, URL-safe base64, the format of the three parts of a JSON Web Token.
 * See RFC 4648, section 5, and RFC 7515, appendix C.
 */
export function base64url(data: string | Uint8Array): string {
  return encodeBytes(data, urlSafe);
}

/** Decodes unpadded base64url, or throws Error `illegal base64 data at input byte N`. */
export function fromBase64url(text: string): Uint8Array {
  return decodeText(text, urlSafe);
}

/** Decodes UTF-8 bytes into a string. Invalid bytes become U+FFFD. */
export function utf8(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}
