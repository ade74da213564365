import {
  base64url,
  fromBase64url,
  hex,
  hmacSha256,
  type PublicJwk,
  sha256,
  utf8,
} from 'course/kit';
import type { Claims } from '#exercise/apiserver/authentication';

// Suites have no signing API, so this file implements RSA signing. To keep it fast, the private
// exponent is the small one (65537). That makes both keys insecure, which is fine for tests, and
// tokens are the same in every run. The keys are as short as SHA-256 allows, because failure
// messages print them.

/** The public keys, by `kid`. */
export const publicKeys = {
  new: {
    kty: 'RSA',
    n: 'uF1-Wh78W_aaT4XA3vXCEeo2lg_Bxh1deqsV0qEFV6Lr42JPaUOcetqIDuOoZ3wGRrbirccPV0mjv6PdTowygQ',
    e: 'MbYL5rLqKsXQj9apzbSIUppLg6TWA9xRI01UQgnmzd0L6JGFvKdveSvmRYFKVr2azdqO6G8gll9RsTwn72n2HQ',
    kid: 'new',
  },
  old: {
    kty: 'RSA',
    n: 'lbbsL6dcIMUVI57HKm-29QQe6vWGYFKHm2Ga6HIIQH1HcyAZGiFYGKiqiPHd-OmJuxov7d7mei3vVYT33gKvqQ',
    e: 'QwQWxV4NBz4xMDiqvnwzUYn-rP4qoINQ4GTYiqRAvVynkiA2TWZDMBksTLzISCNIOWN3YW-CYBuTx6I4-xD1gQ',
    kid: 'old',
  },
} satisfies Record<string, PublicJwk>;

export type KeyName = keyof typeof publicKeys;

/** Creates a signed JWT. Pass `header` to make it disagree with the signing key. */
export function signToken(
  claims: Claims,
  key: KeyName = 'new',
  header: object = { kid: key },
): string {
  const signingInput = unsignedToken(claims, { alg: 'RS256', ...header });
  return `${signingInput}.${base64url(rsaSign(signingInput, key))}`;
}

/** Encodes the header and payload of a JWT, without a signature. */
export function unsignedToken(claims: unknown, header: unknown): string {
  return `${base64url(JSON.stringify(header))}.${base64url(JSON.stringify(claims))}`;
}

/** Forges an HS256 token that uses the public key as the HMAC secret (algorithm confusion). */
export function signedWithPublicKey(claims: Claims): string {
  const signingInput = unsignedToken(claims, { alg: 'HS256' });
  return `${signingInput}.${base64url(hmacSha256(publicKeys.new.n, signingInput))}`;
}

/** Signs with RSASSA-PKCS1-v1_5, SHA-256 and a 64-byte key (RFC 8017, section 8.2.1). */
function rsaSign(text: string, key: KeyName): Uint8Array {
  const digest = `3031300d060960864801650304020105000420${hex(sha256(text))}`;
  const padded = `0001${'ff'.repeat(64 - 3 - digest.length / 2)}00${digest}`;
  const modulus = hexToBigInt(hex(fromBase64url(publicKeys[key].n)));
  return toBytes(modPow65537(hexToBigInt(padded), modulus));
}

/** Computes `base ** 65537 % modulus`, using 65537 = 2 ** 16 + 1. */
function modPow65537(base: bigint, modulus: bigint): bigint {
  let power = base;
  for (let i = 0; i < 16; i++) power = (power * power) % modulus;
  return (power * base) % modulus;
}

function hexToBigInt(digits: string): bigint {
  return BigInt(`0x${digits}`);
}

function toBytes(value: bigint): Uint8Array {
  const digits = value.toString(16).padStart(128, '0');
  return Uint8Array.from(digits.match(/../g)!, (pair) => Number.parseInt(pair, 16));
}

/** Describes a token's issuer, times and audience for a failure message. */
export function describeToken(text: string): string {
  try {
    const { 'kubernetes.io': _, ...claims } = JSON.parse(utf8(fromBase64url(text.split('.')[1]!)));
    const fields = Object.entries(claims).map(([key, value]) => `${key}: ${JSON.stringify(value)}`);
    return `The token has ${fields.join(', ') || 'no iss'}.`;
  } catch {
    return 'readToken returns undefined for this string.';
  }
}
