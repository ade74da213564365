import type { Authenticator, User } from 'course/kit';

/** Matches how long the real apiserver caches a token's user. */
const cacheTtlMs = 10_000;
/** The cache is cleared at this size, which normal use doesn't reach. */
const maxCachedCertificates = 100;

/**
 * Caches each client certificate's user for ten seconds, because verifying the signature takes
 * longer than most requests.
 * Upstream does this for tokens: apiserver
 * pkg/authentication/token/cache/cached_token_authenticator.go.
 */
export function withCertificateCache(authenticate: Authenticator): Authenticator {
  const cache = new Map<string, { readonly user: User; readonly expiresAt: number }>();
  return (credentials, now) => {
    const { clientCertificate } = credentials;
    if (clientCertificate === undefined) return authenticate(credentials, now);
    const cached = cache.get(clientCertificate);
    if (cached && now < cached.expiresAt) return cached.user;
    cache.delete(clientCertificate);
    const user = authenticate(credentials, now);
    if (cache.size >= maxCachedCertificates) cache.clear();
    if (user) cache.set(clientCertificate, { user, expiresAt: now + cacheTtlMs });
    return user;
  };
}
