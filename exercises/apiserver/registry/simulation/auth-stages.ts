import {
  ApiError,
  type Authorizer,
  apiResources,
  base64,
  type Clock,
  forbidden,
  type RequestAttributes,
  type Secret,
  type User,
} from 'course/kit';
import type { Bindings } from './bindings.ts';
import type { AuthenticationPart, RbacPart } from './parts.ts';
import { type ApiRequest, namespace, type TokenName } from './request.ts';

/** The user that each token authenticates as, or undefined for an invalid token. */
export const userByToken: Readonly<Record<TokenName, string | undefined>> = {
  ann: 'ann',
  bob: 'bob',
  expired: undefined,
  none: 'system:anonymous',
};

const bearerTokens: Readonly<Record<TokenName, string | undefined>> = {
  ann: 'token-of-ann',
  bob: 'token-of-bob',
  expired: 'abcdef.0123456789abcdef',
  none: undefined,
};

/** Runs the two stages that check the sender: authentication and authorization. */
export class AuthStages {
  private readonly authorizer: { readonly authorize: Authorizer };

  constructor(
    private readonly authentication: AuthenticationPart,
    { RbacAuthorizer }: RbacPart,
    bindings: Bindings,
    private readonly clock: Clock,
  ) {
    this.authorizer = new RbacAuthorizer(bindings.listers);
  }

  /** Returns the sender of a request. Throws ApiError 401. */
  authenticate({ token }: ApiRequest): User {
    const bearerToken = bearerTokens[token];
    const credentials = {
      headers: bearerToken ? { authorization: [`Bearer ${bearerToken}`] } : {},
    };
    const tokenAuthenticators = [
      (text: string) => findUser(text),
      (text: string, now: number) =>
        this.authentication.authenticateBootstrapToken(createExpiredSecretLookup(now), text, now),
    ];
    const chain = [
      (presented: typeof credentials, now: number) =>
        this.authentication.authenticateBearer(tokenAuthenticators, presented, now),
    ];
    return this.authentication.authenticate(chain, credentials, true, this.clock.now());
  }

  /** Returns the reason why the request is allowed. Throws ApiError 403. */
  authorize(user: User, request: ApiRequest): string {
    const attributes = toAttributes(user, request);
    const { allowed, reason } = this.authorizer.authorize(attributes);
    if (allowed) return reason;
    throw forbidden(
      apiResources.deployments,
      attributes.name,
      `User "${user.name}" cannot ${request.verb} resource "deployments" in API group "apps" in the namespace "${namespace}"${reason && `: ${reason}`}`,
    );
  }
}

function findUser(token: string): User | undefined {
  const name = (['ann', 'bob'] as const).find((each) => bearerTokens[each] === token);
  return name && { name, uid: '', groups: ['devs'], extra: {} };
}

/** Creates a Secret lookup for a bootstrap token that expired a minute ago. */
function createExpiredSecretLookup(now: number) {
  return (inNamespace: string, name: string): Secret | undefined => {
    if (inNamespace !== 'kube-system' || name !== 'bootstrap-token-abcdef') return undefined;
    const stringData = {
      'token-id': 'abcdef',
      'token-secret': '0123456789abcdef',
      'usage-bootstrap-authentication': 'true',
      expiration: new Date(now - 60_000).toISOString(),
    };
    const data = Object.entries(stringData).map(([key, text]) => [key, base64(text)]);
    return {
      type: 'bootstrap.kubernetes.io/token',
      metadata: { name, namespace: inNamespace },
      data: Object.fromEntries(data),
    };
  };
}

function toAttributes(user: User, { verb, name }: ApiRequest): RequestAttributes {
  const { group, version, resource } = apiResources.deployments;
  const path = `/apis/${group}/${version}/namespaces/${namespace}/${resource}`;
  const hasName = verb === 'update' || verb === 'delete';
  return {
    user,
    verb,
    namespace,
    resource,
    isResourceRequest: true,
    subresource: '',
    apiPrefix: 'apis',
    apiGroup: group,
    apiVersion: version,
    ...(hasName ? { name, path: `${path}/${name}` } : { name: '', path }),
  };
}

/**
 * Returns the error if it's an ApiError, which means the request was rejected. Rethrows anything
 * else.
 */
export function requireApiError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  throw error;
}
