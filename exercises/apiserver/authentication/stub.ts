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
  NotImplemented,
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
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/authentication/request/union/union.go
 */
export function union<Credential>(
  authenticators: readonly Authenticator<Credential>[],
  credential: Credential,
  now: number,
): User | undefined {
  // TODO step 1, Authenticator chain (rules 1 to 4).
  throw new NotImplemented('step 1: union');
}

/**
 * Identifies a request's sender. Returns the user that `authenticators` recognize, or `system:anonymous` if `anonymous`
 * allows it. Throws `unauthorized()`, an ApiError 401.
 *
 * Upstream: kubernetes v1.32, pkg/kubeapiserver/authenticator/config.go, Config.New.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubeapiserver/authenticator/config.go
 */
export function authenticate(
  authenticators: readonly Authenticator[],
  credentials: Credentials,
  anonymous: boolean,
  now: number,
): User {
  // TODO step 2, Anonymous or 401 (rules 5 to 7).
  throw new NotImplemented('step 2: authenticate');
}

/**
 * Passes the bearer token in the headers, if any, to `authenticators`. Throws CredentialError if none recognizes it.
 *
 * Upstream: apiserver v0.32, pkg/authentication/request/bearertoken/bearertoken.go.
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/authentication/request/bearertoken/bearertoken.go
 */
export function authenticateBearer(
  authenticators: readonly Authenticator<string>[],
  { headers }: Credentials,
  now: number,
): User | undefined {
  // TODO step 3, Bearer tokens (rules 8 to 10).
  throw new NotImplemented('step 3: authenticateBearer');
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
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/serviceaccount/jwt.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/serviceaccount/claims.go
 */
export function authenticateServiceAccount(
  { issuers, audiences, keys, lookup }: ServiceAccountTokens,
  token: string,
  now: number,
): User | undefined {
  // TODO step 4, Service account tokens (rules 11 to 13).
  // TODO step 5, Time and audience (rules 14 and 15): check these after the signature.
  throw new NotImplemented('step 4: authenticateServiceAccount');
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
  // TODO step 6, Putting it together (rule 16).
  throw new NotImplemented('step 6: authenticateRequest');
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
