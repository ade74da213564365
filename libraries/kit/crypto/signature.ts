import { createPrivateKey, createPublicKey, type KeyObject, sign, verify } from 'node:crypto';

/** A public key as a JSON Web Key (RFC 7517), the format that issuers publish. Numbers are base64url-encoded. */
export type PublicJwk =
  | { readonly kty: 'RSA'; readonly n: string; readonly e: string; readonly kid?: string }
  | {
      readonly kty: 'EC';
      readonly crv: 'P-256';
      readonly x: string;
      readonly y: string;
      readonly kid?: string;
    };

/** A public key as PEM (`-----BEGIN PUBLIC KEY-----` or a certificate) or as a JSON Web Key. */
export type PublicKey = string | PublicJwk;

/** An issuer's key pair, as a JSON Web Key on the P-256 curve. `d` is the private part. */
export type PrivateJwk = Extract<PublicJwk, { kty: 'EC' }> & { readonly d: string };

/** Signs the first two parts of a JSON Web Token, joined by a dot, using ES256. See RFC 7518, section 3.4. */
export function makeSignature(key: PrivateJwk, data: string): Uint8Array {
  const privateKey = createPrivateKey({ key: { ...key }, format: 'jwk' });
  const options = { key: privateKey, dsaEncoding: 'ieee-p1363' } as const;
  return new Uint8Array(sign('sha256', new TextEncoder().encode(data), options));
}

/**
 * Reports whether `signature` is the key's signature of `data`, the first two parts of a JSON Web Token joined by a dot.
 * Also returns false if the key's type doesn't match the algorithm, or if the algorithm isn't RS256 or ES256 (`none` and
 * HS256 are never valid with a public key). Throws Error if the key can't be parsed.
 * See RFC 7518, sections 3.3 and 3.4.
 */
export function verifySignature(
  algorithm: string,
  key: PublicKey,
  data: string | Uint8Array,
  signature: Uint8Array,
): boolean {
  const publicKey = readKey(key);
  if (algorithmOf(publicKey) !== algorithm) return false;
  const bytes = typeof data === 'string' ? new TextEncoder().encode(data) : data;
  // An ES256 signature is the two numbers concatenated, not their ASN.1 encoding.
  return verify('sha256', bytes, { key: publicKey, dsaEncoding: 'ieee-p1363' }, signature);
}

function readKey(key: PublicKey): KeyObject {
  try {
    return typeof key === 'string'
      ? createPublicKey(key)
      : createPublicKey({ key: { ...key }, format: 'jwk' });
  } catch (error) {
    throw new Error(`this is not a public key (${(error as Error).message}): ${excerpt(key)}`);
  }
}

function excerpt(key: PublicKey): string {
  const text = typeof key === 'string' ? key : JSON.stringify(key);
  return JSON.stringify(text.length > 60 ? `${text.slice(0, 60)}...` : text);
}

/** Returns the only algorithm that this key may be used with. */
function algorithmOf(key: KeyObject): string | undefined {
  if (key.asymmetricKeyType === 'rsa') return 'RS256';
  const onP256 = key.asymmetricKeyDetails?.namedCurve === 'prime256v1';
  return key.asymmetricKeyType === 'ec' && onP256 ? 'ES256' : undefined;
}
