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
 * Tries `authenticators` in order on a credential (a whole request or a token). Returns the first user that one of them
 * recognizes, or undefined if none has anything to check. Throws CredentialError if none recognizes the user and at
 * least one finds the credential invalid.
 *
 * Upstream: apiserver v0.32, pkg/authentication/request/union/union.go.
 */
export function union<Credential>(
  authenticators: readonly Authenticator<Credential>[],
  credential: Credential,
  now: number,
): User | undefined {
  const errors: string[] = [];
  for (const ask of authenticators)
    try {
      const user = ask(credential, now);
      if (user) return user;
    } catch (error) {
      if (!(error instanceof CredentialError)) throw error;
      // Another credential in the same request might still be valid.
      errors.push(error.message);
    }
  if (errors.length > 0) throw new CredentialError(errors.join('; '));
  return undefined;
}

/**
 * Identifies a request's sender. Returns the user that `authenticators` recognize, or `system:anonymous` if `anonymous`
 * allows it. Throws `unauthorized()`, an ApiError 401.
 *
 * Upstream: kubernetes v1.32, pkg/kubeapiserver/authenticator/config.go, Config.New.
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
    // The reason belongs in our log. A client that's guessing credentials shouldn't see it.
    throw error instanceof CredentialError ? unauthorized() : error;
  }
  if (!anonymous) throw unauthorized();
  return anonymousUser();
}

/**
 * Passes the bearer token in the headers, if any, to `authenticators`. Throws CredentialError if none recognizes it.
 *
 * Upstream: apiserver v0.32, pkg/authentication/request/bearertoken/bearertoken.go.
 */
export function authenticateBearer(
  authenticators: readonly Authenticator<string>[],
  { headers }: Credentials,
  now: number,
): User | undefined {
  const [scheme, token] = (headers.authorization?.[0] ?? '').trim().split(' ');
  if (scheme?.toLowerCase() !== 'bearer' || !token) return undefined;
  const user = union(authenticators, token, now);
  // Only now that every authenticator has been tried do we know that none recognizes the token.
  ensure(user, 'nobody knows this bearer token');
  return user;
}

/** Rejects the credential unless the condition holds. */
function ensure(condition: unknown, message: string): asserts condition {
  if (!condition) throw new CredentialError(message);
}

/** Which service account tokens an apiserver accepts. */
export interface ServiceAccountTokens {
  /** The `iss` values that identify our tokens. */
  readonly issuers: readonly string[];
  /** The apiserver's own names. A token must be meant for one of them. */
  readonly audiences: readonly string[];
  readonly keys: readonly PublicJwk[];
  /** Looks up the objects that a token refers to. */
  readonly lookup: Lookup;
}

/**
 * Checks a service account token's signature, times and audience. Returns undefined for a token that isn't ours to
 * check. Throws CredentialError for an invalid one.
 *
 * Upstream: kubernetes v1.32, pkg/serviceaccount/jwt.go and claims.go.
 */
export function authenticateServiceAccount(
  { issuers, audiences, keys, lookup }: ServiceAccountTokens,
  token: string,
  now: number,
): User | undefined {
  const read = readToken(token);
  if (!read || !issuers.some((issuer) => issuer === read.claims.iss)) return undefined;
  const { claims } = read;
  ensure(isSignedBy(keys, read), 'invalid signature');
  ensure(isValidAt(claims, now), 'expired, or not valid yet');
  ensure(hasAudience(audiences, claims), 'not meant for us');
  return findServiceAccount(claims, lookup, now);
}

/** The allowance for clock skew. */
const leewayMs = 60_000;

function isValidAt({ exp = Infinity, nbf = 0, iat = 0 }: Claims, now: number): boolean {
  return exp * 1000 >= now - leewayMs && Math.max(nbf, iat) * 1000 <= now + leewayMs;
}

function hasAudience(audiences: readonly string[], { aud = [] }: Claims): boolean {
  const named = typeof aud === 'string' ? [aud] : aud;
  return named.length === 0 || named.some((name) => audiences.includes(name));
}

/** How an apiserver authenticates requests. */
export interface AuthenticationConfig {
  /** The PEM certificates of the authorities that may issue client certificates. */
  readonly authorities: readonly string[];
  readonly serviceAccounts: ServiceAccountTokens;
  /** Looks up bootstrap token Secrets. If it's missing, the apiserver doesn't accept bootstrap tokens. */
  readonly bootstrapSecrets?: GetSecret;
  /** Whether requests with no credentials are let in. */
  readonly anonymous: boolean;
}

/** Identifies a request's sender using all of the apiserver's authenticators. Throws ApiError 401. */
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

// Provided: the other exports that the cluster needs from this file.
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
