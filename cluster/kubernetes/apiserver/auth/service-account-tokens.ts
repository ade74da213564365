import {
  base64url,
  makeSignature,
  type ObjectClaim,
  type PrivateJwk,
  type ServiceAccount,
  type Stored,
} from 'course/kit';

/** As whom this cluster signs tokens, and for whom they are meant when nobody says it. */
export const tokenIssuer = 'https://kubernetes.default.svc.cluster.local';

/** What a token of a ServiceAccount says. */
export interface TokenWish {
  readonly account: Stored<ServiceAccount>;
  /** In milliseconds since 1970. */
  readonly now: number;
  /** So long it is valid. */
  readonly seconds: number;
  readonly audiences?: readonly string[];
  /** The Pod that has it, if it is for one alone. */
  readonly pod?: ObjectClaim;
  /** The Secret with which it ends. */
  readonly secret?: ObjectClaim;
  /** The node of the Pod. Without a Pod, the token ends with this node. */
  readonly node?: ObjectClaim;
  /** Its own name. */
  readonly id?: string;
}

/** Makes the token of a ServiceAccount. Upstream: kubernetes pkg/serviceaccount/jwt.go and claims.go. */
export function signToken(wish: TokenWish, key: PrivateJwk): string {
  const { account, now, seconds, audiences = [tokenIssuer], pod, secret, node, id } = wish;
  const { namespace = '', name, uid } = account.metadata;
  const since = Math.floor(now / 1000);
  const claims = {
    iss: tokenIssuer,
    aud: audiences,
    iat: since,
    nbf: since,
    exp: since + seconds,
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
  const signed = parts.join('.');
  return `${signed}.${base64url(makeSignature(key, signed))}`;
}
