import { createHash, createHmac } from 'node:crypto';

/** Returns the 32-byte SHA-256 digest. A string is first encoded as UTF-8. See FIPS 180-4. */
export function sha256(data: string | Uint8Array): Uint8Array {
  return new Uint8Array(createHash('sha256').update(data).digest());
}

/** Returns the 32-byte HMAC-SHA256 of `data` using `key`. Strings are first encoded as UTF-8. See RFC 2104. */
export function hmacSha256(key: string | Uint8Array, data: string | Uint8Array): Uint8Array {
  return new Uint8Array(createHmac('sha256', key).update(data).digest());
}

/** Encodes bytes as lowercase hexadecimal, two digits per byte. */
export function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
