import { CredentialError } from '../authentication.ts';
import { fromBase64url, utf8 } from '../crypto/base64.ts';
import { type PublicJwk, verifySignature } from '../crypto/signature.ts';
import type { KubernetesObject } from '../kubernetes.ts';
import type { User } from '../request.ts';
import { parseTime } from '../time.ts';
import { credentialId, serviceAccountGroups } from './known-users.ts';

/** The name and uid of an object that a token refers to. */
export interface ObjectClaim {
  readonly name: string;
  readonly uid: string;
}

/** A token's claims, any of which may be missing. Times are in seconds since 1970. */
export interface Claims {
  /** The issuer. */
  readonly iss?: string;
  /** The intended audience. */
  readonly aud?: string | readonly string[];
  /** When the token expires. */
  readonly exp?: number;
  /** When the token becomes valid. */
  readonly nbf?: number;
  /** When the token was issued. */
  readonly iat?: number;
  /** The token's ID. */
  readonly jti?: string;
  /** The service account, and the Pod or Secret that the token's lifetime is bound to. */
  readonly 'kubernetes.io'?: {
    readonly namespace?: string;
    readonly serviceaccount?: ObjectClaim;
    readonly pod?: ObjectClaim;
    readonly secret?: ObjectClaim;
    /** The node that the Pod is on. */
    readonly node?: ObjectClaim;
  };
}

/** A token that has been parsed but not verified. */
export interface ReadToken {
  /** `alg` is the signing algorithm, and `kid` identifies the key. */
  readonly header: { readonly alg?: string; readonly kid?: string };
  readonly claims: Claims;
  /** The signed string: the first two parts, joined by a dot. */
  readonly signed: string;
  readonly signature: Uint8Array;
}

/** Parses a JSON Web Token. Returns undefined if the string isn't one. See RFC 7519. */
export function readToken(token: string): ReadToken | undefined {
  const parts = token.split('.');
  if (parts.length !== 3) return undefined;
  const [header, claims, signature] = parts as [string, string, string];
  try {
    const parsed = {
      header: JSON.parse(utf8(fromBase64url(header))),
      claims: JSON.parse(utf8(fromBase64url(claims))),
      signed: `${header}.${claims}`,
      signature: fromBase64url(signature),
    };
    return [parsed.header, parsed.claims].every((part) => part instanceof Object)
      ? parsed
      : undefined;
  } catch {
    return undefined;
  }
}

/** Reports whether one of the keys signed the token. If it has a `kid`, only that key is tried. */
export function isSignedBy(
  keys: readonly PublicJwk[],
  { header, signed, signature }: ReadToken,
): boolean {
  const { alg = '', kid } = header;
  return keys
    .filter((key) => !kid || key.kid === kid)
    .some((key) => verifySignature(alg, key, signed, signature));
}

/** Returns the currently stored object with this name, or undefined if there is none. */
export type Lookup = (
  resource: 'serviceaccounts' | 'pods' | 'secrets',
  namespace: string,
  name: string,
) => KubernetesObject | undefined;

/** Allows time for a deletion to propagate. */
const deletionGraceMs = 60_000;

/**
 * Returns the user for the service account in the claims. Throws CredentialError if the service account, or a Pod or Secret
 * named in the claims, no longer exists. Verify the signature first, because anyone can write claims.
 * Upstream: kubernetes pkg/serviceaccount/claims.go, validator.Validate.
 */
export function findServiceAccount(claims: Claims, lookup: Lookup, now: number): User {
  const { namespace = '', serviceaccount, pod, secret, node } = claims['kubernetes.io'] ?? {};
  const requireAlive = (resource: Parameters<Lookup>[0], claim: ObjectClaim) => {
    if (isAlive(lookup(resource, namespace, claim.name), claim, now)) return;
    throw new CredentialError(
      `${resource} ${namespace}/${claim.name} in the token no longer exists`,
    );
  };
  if (!serviceaccount) throw new CredentialError('the token does not name a service account');
  requireAlive('serviceaccounts', serviceaccount);
  if (pod) requireAlive('pods', pod);
  if (secret) requireAlive('secrets', secret);
  return {
    name: `system:serviceaccount:${namespace}:${serviceaccount.name}`,
    uid: serviceaccount.uid,
    groups: serviceAccountGroups(namespace),
    extra: {
      ...(pod && { 'authentication.kubernetes.io/pod-name': [pod.name] }),
      ...(pod && { 'authentication.kubernetes.io/pod-uid': [pod.uid] }),
      ...(node && { 'authentication.kubernetes.io/node-name': [node.name] }),
      ...(node && { 'authentication.kubernetes.io/node-uid': [node.uid] }),
      ...(claims.jti && { [credentialId]: [`JTI=${claims.jti}`] }),
    },
  };
}

/** Compares uids, because an object that was recreated under the same name is a different object. */
function isAlive(object: KubernetesObject | undefined, claim: ObjectClaim, now: number): boolean {
  if (object?.metadata?.uid !== claim.uid) return false;
  const { deletionTimestamp } = object.metadata;
  return deletionTimestamp === undefined || parseTime(deletionTimestamp) >= now - deletionGraceMs;
}
