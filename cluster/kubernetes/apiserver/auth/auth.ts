import {
  type Authenticator,
  type Client,
  type Clock,
  type Credentials,
  type Decision,
  impersonate,
  type PolicyRule,
  type RequestAttributes,
  type SubjectRulesReviewStatus,
  type User,
} from 'course/kit';
import type { ClientRequest } from '#kubernetes-logic';
import type { ClusterParts } from '../../parts.ts';
import type { Access } from '../access.ts';
import { accessDeniedError } from './access-denied-error.ts';
import { listTokenAuthenticators } from './authenticators.ts';
import { withCertificateCache } from './certificate-cache.ts';
import { getRequestAttributes } from './request-attributes.ts';

type RbacAuthorizer = InstanceType<ClusterParts['apiserver/rbac-authorizer']['RbacAuthorizer']>;

export interface AuthOptions {
  readonly authentication: ClusterParts['apiserver/authentication'];
  readonly authorizer: RbacAuthorizer;
  readonly clock: Clock;
  /** Maps a token to one of this process's components or users. */
  readonly findUser: Authenticator<string>;
  /** The authentication settings for external clients. */
  readonly access: Access;
  /** Used to check that the objects a token is bound to still exist. */
  readonly client: Client;
}

/**
 * Authenticates and authorizes requests before they reach the registries, using the modules of the
 * authentication and RBAC exercises. Components in this process present an internal token, and
 * external clients a certificate or bearer token.
 */
export class Auth {
  readonly #options: AuthOptions;
  readonly #certificateAuthenticator: Authenticator;

  constructor(options: AuthOptions) {
    const { authentication, access } = options;
    this.#options = options;
    this.#certificateAuthenticator = withCertificateCache((presented, now) =>
      authentication.authenticateCertificate(access.authorities, presented, now),
    );
  }

  /**
   * Authenticates and authorizes a component's request, and returns its user. Throws ApiError 401
   * for an unknown token, or 403 if the request is denied.
   */
  checkComponentRequest(token: string, request: ClientRequest): User {
    const user = this.#authenticateBearer(token, [this.#options.findUser]);
    this.requireAccess(getRequestAttributes(user, request));
    return user;
  }

  /**
   * Returns the user behind an external request, or the user they impersonate. A request without
   * credentials is `system:anonymous`. Throws ApiError 401, or 403 if the impersonation is denied.
   */
  authenticate(credentials: Credentials): User {
    const { authentication, access, client, clock } = this.#options;
    const tokenAuthenticators = listTokenAuthenticators(authentication, access, client);
    const authenticators: Authenticator[] = [
      this.#certificateAuthenticator,
      (presented, now) => authentication.authenticateBearer(tokenAuthenticators, presented, now),
    ];
    const user = authentication.authenticate(authenticators, credentials, true, clock.now());
    return impersonate(user, credentials, (attributes) => this.authorize(attributes));
  }

  /**
   * Returns the user of a token that's valid for one of the audiences. Throws ApiError 401
   * otherwise.
   */
  authenticateToken(token: string, audiences: readonly string[]): User {
    const { authentication, access, client } = this.#options;
    return this.#authenticateBearer(
      token,
      listTokenAuthenticators(authentication, access, client, audiences),
    );
  }

  authorize(attributes: RequestAttributes): Decision {
    // This group bypasses RBAC, as upstream. Otherwise, no one could grant the first role.
    if (attributes.user.groups.includes('system:masters')) return { allowed: true, reason: '' };
    return this.#options.authorizer.authorize(attributes);
  }

  /** Throws ApiError 403 if the request is denied. */
  requireAccess(attributes: RequestAttributes): void {
    const { allowed, reason } = this.authorize(attributes);
    if (!allowed) throw accessDeniedError(attributes, reason);
  }

  /** Lists everything that a user may do in a namespace. */
  rulesFor(user: User, namespace: string): SubjectRulesReviewStatus {
    return this.#options.authorizer.rulesFor(user, namespace);
  }

  /** Returns the permissions in `rules` that the user doesn't have, and so may not grant. */
  missingRules(user: User, namespace: string, rules: readonly PolicyRule[]): PolicyRule[] {
    return this.#options.authorizer.missingRules(user, namespace, rules);
  }

  #authenticateBearer(token: string, authenticators: readonly Authenticator<string>[]): User {
    const { authentication, clock } = this.#options;
    const headers = { authorization: [`Bearer ${token}`] };
    const bearer: Authenticator = (presented, now) =>
      authentication.authenticateBearer(authenticators, presented, now);
    return authentication.authenticate([bearer], { headers }, false, clock.now());
  }
}
