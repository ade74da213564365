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
 * Asks `authenticators` in turn about a credential: a whole request, or a token. Gives the first user that one of them
 * knows, or undefined if none of them has anything to say. Throws CredentialError if nobody knows the user and at least
 * one of them says that the credential is wrong.
 *
 * Upstream: apiserver v0.32, pkg/authentication/request/union/union.go.
 * https://github.com/kubernetes/apiserver/blob/v0.32.0/pkg/authentication/request/union/union.go
 */
export function union<Credential>(
  authenticators: readonly Authenticator<Credential>[],
  credential: Credential,
  now: number,
): User | undefined {
  // TODO step 1, A chain (rules 1 to 4).
  throw new NotImplemented('step 1: union');
}

/**
 * Who makes this request? Gives the user that `authenticators` know, or `system:anonymous` if `anonymous` allows it.
 * Throws `unauthorized()`, an ApiError 401.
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
  // TODO step 2, The door (rules 5 to 7).
  throw new NotImplemented('step 2: authenticate');
}

/**
 * Looks for a bearer token in the headers and asks `authenticators` about it. Throws CredentialError if none knows it.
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
  // TODO step 5, Time and audience (rules 14 and 15): check them after the signature.
  throw new NotImplemented('step 4: authenticateServiceAccount');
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
  // TODO step 6, All together (rule 16).
  throw new NotImplemented('step 6: authenticateRequest');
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
