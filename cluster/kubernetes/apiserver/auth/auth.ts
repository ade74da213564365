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
import type { ClientRequest } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';
import type { Access } from '../access.ts';
import { listTokenAuthenticators } from './authenticators.ts';
import { rememberCertificates } from './known-certificates.ts';
import { refuseRequest } from './refusal.ts';
import { attributesOf } from './request-attributes.ts';

type RbacAuthorizer = InstanceType<ClusterParts['apiserver/rbac-authorizer']['RbacAuthorizer']>;

/** Of what the guards are made. */
export interface AuthParts {
  readonly authentication: ClusterParts['apiserver/authentication'];
  readonly authorizer: RbacAuthorizer;
  readonly clock: Clock;
  /** Finds which component or person of this program has a token. */
  readonly findUser: Authenticator<string>;
  /** How others come in. */
  readonly access: Access;
  /** Looks up whether the owner of a token is still there. */
  readonly client: Client;
}

/** The two guards before the registries: who are you, and may you? */
export class Auth {
  readonly #parts: AuthParts;
  readonly #byCertificate: Authenticator;

  constructor(parts: AuthParts) {
    const { authentication, access } = parts;
    this.#parts = parts;
    this.#byCertificate = rememberCertificates((shown, now) =>
      authentication.authenticateCertificate(access.authorities, shown, now),
    );
  }

  /** Lets a component's request pass, and says who it is. Throws ApiError 401 when nobody is called so, 403 when they may not do this. */
  check(token: string, request: ClientRequest): User {
    const user = this.#userOf(token);
    const attributes = attributesOf(user, request);
    const { allowed, reason } = this.authorize(attributes);
    if (!allowed) throw refuseRequest(attributes, reason);
    return user;
  }

  /**
   * Finds out who makes a request from outside, or as whom they want to act. Without any credential it is `system:anonymous`.
   * Throws ApiError 401, and 403 for somebody who may not act as another.
   */
  authenticate(credentials: Credentials): User {
    const { authentication: part, access, client, clock } = this.#parts;
    const byToken = listTokenAuthenticators(part, access, client);
    const authenticators: Authenticator[] = [
      this.#byCertificate,
      (shown, now) => part.authenticateBearer(byToken, shown, now),
    ];
    const user = part.authenticate(authenticators, credentials, true, clock.now());
    return impersonate(user, credentials, (attributes) => this.authorize(attributes));
  }

  /** Finds whose token it is, if it is meant for one of the audiences. Throws ApiError 401. */
  identifyToken(token: string, audiences: readonly string[]): User {
    const { authentication: part, access, client, clock } = this.#parts;
    const byToken = listTokenAuthenticators(part, access, client, audiences);
    const headers = { authorization: [`Bearer ${token}`] };
    const judge: Authenticator = (shown, now) => part.authenticateBearer(byToken, shown, now);
    return part.authenticate([judge], { headers }, false, clock.now());
  }

  authorize(attributes: RequestAttributes): Decision {
    // An authorizer of its own stands before RBAC for them: without it, nobody could give the first role.
    if (attributes.user.groups.includes('system:masters')) return { allowed: true, reason: '' };
    return this.#parts.authorizer.authorize(attributes);
  }

  /** All that somebody may do in a namespace. */
  rulesFor(user: User, namespace: string): SubjectRulesReviewStatus {
    return this.#parts.authorizer.rulesFor(user, namespace);
  }

  /** What somebody would give away without having it, with a role of these rules. */
  missingRules(user: User, namespace: string, rules: readonly PolicyRule[]): PolicyRule[] {
    return this.#parts.authorizer.missingRules(user, namespace, rules);
  }

  #userOf(token: string): User {
    const { authentication, findUser, clock } = this.#parts;
    const headers = { authorization: [`Bearer ${token}`] };
    return authentication.authenticate(
      [(shown, now) => authentication.authenticateBearer([findUser], shown, now)],
      { headers },
      false,
      clock.now(),
    );
  }
}
