import {
  type Authenticator,
  addAuthenticated,
  anonymousUser,
  authenticateBootstrapToken,
  authenticateCertificate,
  type Claims,
  CredentialError,
  type Credentials,
  findServiceAccount,
  type GetSecret,
  isSignedBy,
  type Lookup,
  type PublicJwk,
  readToken,
  type User,
  unauthorized,
} from 'course/kit';

/**
 * Asks `authenticators` in turn about a credential: a whole request, or a token. Gives the first user that one of them
 * knows, or undefined if none of them has anything to say. Throws CredentialError if nobody knows the user and at least
 * one of them says that the credential is wrong.
 *
 * Settled by: apiserver v0.32, pkg/authentication/request/union/union.go.
 */
export function union<Credential>(
  authenticators: readonly Authenticator<Credential>[],
  credential: Credential,
  now: number,
): User | undefined {
  const wrong: string[] = [];
  for (const ask of authenticators)
    try {
      const user = ask(credential, now);
      if (user) return user;
    } catch (error) {
      if (!(error instanceof CredentialError)) throw error;
      // Another credential of the same request can still be right.
      wrong.push(error.message);
    }
  if (wrong.length > 0) throw new CredentialError(wrong.join('; '));
  return undefined;
}

/**
 * Who makes this request? Gives the user that `authenticators` know, or `system:anonymous` if `anonymous` allows it.
 * Throws `unauthorized()`, an ApiError 401.
 *
 * Settled by: kubernetes v1.32, pkg/kubeapiserver/authenticator/config.go, Config.New.
 */
export function authenticate(
  authenticators: readonly Authenticator[],
  credentials: Credentials,
  anonymous: boolean,
  now: number,
): User {
  try {
    const user = union(authenticators, credentials, now);
    if (user) return addAuthenticated(user);
  } catch (error) {
    // The reason is for our log, not for a client that tries credentials.
    throw error instanceof CredentialError ? unauthorized() : error;
  }
  if (!anonymous) throw unauthorized();
  return anonymousUser();
}

/**
 * Looks for a bearer token in the headers and asks `authenticators` about it. Throws CredentialError if none knows it.
 *
 * Settled by: apiserver v0.32, pkg/authentication/request/bearertoken/bearertoken.go.
 */
export function authenticateBearer(
  authenticators: readonly Authenticator<string>[],
  { headers }: Credentials,
  now: number,
): User | undefined {
  const [scheme, token] = (headers.authorization?.[0] ?? '').trim().split(' ');
  if (scheme?.toLowerCase() !== 'bearer' || !token) return undefined;
  const user = union(authenticators, token, now);
  // All were asked: here, and only here, it is certain that nobody knows this token.
  must(user, 'nobody knows this bearer token');
  return user;
}

/** A credential of which this does not hold is wrong. */
function must(holds: unknown, otherwise: string): asserts holds {
  if (!holds) throw new CredentialError(otherwise);
}

/** Which tokens of service accounts an apiserver takes. */
export interface ServiceAccountTokens {
  /** The values of `iss` that are ours. */
  readonly issuers: readonly string[];
  /** Our own names. A token must be meant for one of them. */
  readonly audiences: readonly string[];
  readonly keys: readonly PublicJwk[];
  /** Finds the objects that a token names. */
  readonly lookup: Lookup;
}

/**
 * Looks at a token of a service account: its signature, its times, and for whom it is meant. Gives undefined for a token
 * that is not ours to judge. Throws CredentialError for a wrong one.
 *
 * Settled by: kubernetes v1.32, pkg/serviceaccount/jwt.go and claims.go.
 */
export function authenticateServiceAccount(
  { issuers, audiences, keys, lookup }: ServiceAccountTokens,
  token: string,
  now: number,
): User | undefined {
  const read = readToken(token);
  if (!read || !issuers.some((issuer) => issuer === read.claims.iss)) return undefined;
  const { claims } = read;
  must(isSignedBy(keys, read), 'invalid signature');
  must(isTimely(claims, now), 'expired, or not valid yet');
  must(isMeantFor(audiences, claims), 'not meant for us');
  return findServiceAccount(claims, lookup, now);
}

/** Clocks differ. */
const leewayMs = 60_000;

function isTimely({ exp = Infinity, nbf = 0, iat = 0 }: Claims, now: number): boolean {
  return exp * 1000 >= now - leewayMs && Math.max(nbf, iat) * 1000 <= now + leewayMs;
}

function isMeantFor(audiences: readonly string[], { aud = [] }: Claims): boolean {
  const named = typeof aud === 'string' ? [aud] : aud;
  return named.length === 0 || named.some((name) => audiences.includes(name));
}

/** How an apiserver finds out who makes a request. */
export interface AuthenticationConfig {
  /** The certificates, PEM text, of those who can issue certificates for clients. */
  readonly authorities: readonly string[];
  readonly serviceAccounts: ServiceAccountTokens;
  /** Finds the Secrets of bootstrap tokens. If it is absent, the apiserver takes no bootstrap tokens. */
  readonly bootstrapSecrets?: GetSecret;
  /** Whether a request without any credential comes in. */
  readonly anonymous: boolean;
}

/** Who makes this request to an apiserver? Puts all authenticators together. Throws ApiError 401. */
export function authenticateRequest(
  { authorities, serviceAccounts, bootstrapSecrets, anonymous }: AuthenticationConfig,
  credentials: Credentials,
  now: number,
): User {
  const tokens: Authenticator<string>[] = [
    (token) => authenticateServiceAccount(serviceAccounts, token, now),
  ];
  if (bootstrapSecrets)
    tokens.push((token) => authenticateBootstrapToken(bootstrapSecrets, token, now));
  const chain: Authenticator[] = [
    (request) => authenticateCertificate(authorities, request, now),
    (request) => authenticateBearer(tokens, request, now),
  ];
  return authenticate(chain, credentials, anonymous, now);
}

// Given: the rest of what the cluster takes from this file.
export {
  authenticateBootstrapToken,
  authenticateCertificate,
  type Claims,
  cleanTokens,
  expiryOf,
  type GetSecret,
  impersonate,
  type Lookup,
  type ObjectClaim,
  type ReadToken,
  readToken,
  secretText,
  signClusterInfo,
  signDetached,
} from 'course/kit';
