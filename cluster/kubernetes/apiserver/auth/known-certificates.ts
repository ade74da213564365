import type { Authenticator, User } from 'course/kit';

/** As long as the real apiserver remembers whose a token is. */
const rememberedMs = 10_000;
/** More clients than that do not come at once. */
const most = 100;

/**
 * Remembers for ten seconds whose a certificate is: to check its signature takes longer than most requests. Settled for tokens by
 * apiserver pkg/authentication/token/cache/cached_token_authenticator.go.
 */
export function rememberCertificates(authenticate: Authenticator): Authenticator {
  const known = new Map<string, { readonly user: User; readonly until: number }>();
  return (credentials, now) => {
    const { clientCertificate } = credentials;
    if (clientCertificate === undefined) return authenticate(credentials, now);
    const before = known.get(clientCertificate);
    if (before && now < before.until) return before.user;
    known.delete(clientCertificate);
    const user = authenticate(credentials, now);
    if (known.size >= most) known.clear();
    if (user) known.set(clientCertificate, { user, until: now + rememberedMs });
    return user;
  };
}
