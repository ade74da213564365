import {
  base64url,
  makeSignature,
  type ObjectClaim,
  type PrivateJwk,
  type ServiceAccount,
  type Stored,
} from 'course/kit';

/** The issuer of this cluster's tokens, and their default audience. */
export const tokenIssuer = 'https://kubernetes.default.svc.cluster.local';

/** The contents of a ServiceAccount token. */
export interface TokenOptions {
  readonly account: Stored<ServiceAccount>;
  /** Milliseconds since the Unix epoch. */
  readonly now: number;
  /** How long the token is valid. */
  readonly seconds: number;
  readonly audiences?: readonly string[];
  /** The Pod that the token is bound to, if any. */
  readonly pod?: ObjectClaim;
  /** The Secret that the token is bound to. Deleting it invalidates the token. */
  readonly secret?: ObjectClaim;
  /** The Pod's node. Without a Pod, the token is bound to this node. */
  readonly node?: ObjectClaim;
  /** The token's unique id (the `jti` claim). */
  readonly id?: string;
}

/**
 * Creates a signed ServiceAccount token.
 * Upstream: kubernetes pkg/serviceaccount/jwt.go and claims.go.
 */
export function signToken(options: TokenOptions, key: PrivateJwk): string {
  const { account, now, seconds, audiences = [tokenIssuer], pod, secret, node, id } = options;
  const { namespace = '', name, uid } = account.metadata;
  const issuedAt = Math.floor(now / 1000);
  const claims = {
    iss: tokenIssuer,
    aud: audiences,
    iat: issuedAt,
    nbf: issuedAt,
    exp: issuedAt + seconds,
    ...(id && { jti: id }),
    sub: `system:serviceaccount:${namespace}:${name}`,
    'kubernetes.io': {
      namespace,
      serviceaccount: { name, uid },
      ...(pod && { pod }),
      ...(secret && { secret }),
      ...(node && { node }),
    },
  };
  const header = { alg: 'ES256', ...(key.kid && { kid: key.kid }) };
  const parts = [header, claims].map((part) => base64url(JSON.stringify(part)));
  const signingInput = parts.join('.');
  return `${signingInput}.${base64url(makeSignature(key, signingInput))}`;
}
