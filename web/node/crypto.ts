import { p256 } from '@noble/curves/nist.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import type { PrivateJwk, PublicKey } from 'course/kit';

/** Generates a version 4 UUID. `crypto.randomUUID` is only available over HTTPS. */
export function randomUUID(): string {
  const hex = Buffer.from(crypto.getRandomValues(new Uint8Array(16))).toString('hex');
  return hex.replace(/(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-8$4-');
}

interface Hash {
  update(data: string | Uint8Array): Hash;
  digest(encoding?: BufferEncoding): string | Buffer;
}

/** Supports only SHA-256. Web Crypto can't be used because it's asynchronous. */
export function createHash(algorithm: string): Hash {
  return wrapHash(algorithm, sha256.create());
}

export function createHmac(algorithm: string, key: string | Uint8Array): Hash {
  return wrapHash(algorithm, hmac.create(sha256, Buffer.from(key)));
}

function wrapHash(
  algorithm: string,
  state: { update(data: Uint8Array): unknown; digest(): Uint8Array },
): Hash {
  if (algorithm !== 'sha256') throw new Error(`Expected sha256 in a browser, got ${algorithm}.`);
  return {
    update(data) {
      state.update(Buffer.from(data));
      return this;
    },
    digest(encoding) {
      const digest = Buffer.from(state.digest());
      return encoding ? digest.toString(encoding) : digest;
    },
  };
}

interface Key {
  readonly asymmetricKeyType: 'ec';
  readonly asymmetricKeyDetails: { readonly namedCurve: 'prime256v1' };
  readonly bytes: Uint8Array;
}

interface SignOptions {
  readonly key: Key;
  readonly dsaEncoding: 'ieee-p1363';
}

/** Supports only what Pod tokens need: a JSON Web Key on the P-256 curve. */
export function createPrivateKey({ key }: { key: PrivateJwk }): Key {
  return key?.crv === 'P-256' ? createKey(Buffer.from(key.d, 'base64')) : throwUnsupported();
}

export function createPublicKey({ key }: { key: PublicKey }): Key {
  if (typeof key !== 'object' || key.kty !== 'EC' || key.crv !== 'P-256') throwUnsupported();
  const coordinates = [key.x, key.y].map((component) => Buffer.from(component, 'base64'));
  // The prefix 4 marks an uncompressed point, with both coordinates (SEC 1, section 2.3.3).
  return createKey(Buffer.concat([Buffer.from([4]), ...coordinates]));
}

export function generateKeyPairSync(): { privateKey: { export(): PrivateJwk } } {
  const secret = p256.utils.randomSecretKey();
  const point = p256.getPublicKey(secret, false);
  const [x, y, d] = [point.slice(1, 33), point.slice(33), secret].map((component) =>
    Buffer.from(component)
      .toString('base64')
      .replaceAll('+', '-')
      .replaceAll('/', '_')
      .slice(0, -1),
  ) as [string, string, string];
  return { privateKey: { export: () => ({ kty: 'EC', crv: 'P-256', x, y, d }) } };
}

function createKey(bytes: Uint8Array): Key {
  return { asymmetricKeyType: 'ec', asymmetricKeyDetails: { namedCurve: 'prime256v1' }, bytes };
}

export function sign(_hash: 'sha256', data: Uint8Array, { key }: SignOptions): Uint8Array {
  return p256.sign(data, key.bytes);
}

/** Accepts both low-S and high-S signatures, because ES256 allows both and Node produces both. */
export function verify(
  _hash: 'sha256',
  data: Uint8Array,
  { key }: SignOptions,
  signature: Uint8Array,
): boolean {
  return signature.length === 64 && p256.verify(signature, data, key.bytes, { lowS: false });
}

function throwUnsupported(): never {
  throw new Error('Keys and certificates require the installed course.');
}

export { throwUnsupported as X509Certificate };
