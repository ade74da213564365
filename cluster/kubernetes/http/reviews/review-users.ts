import {
  ApiError,
  badRequest,
  readToken,
  type TokenReview,
  type Unstructured,
  type User,
} from 'course/kit';
import { tokenIssuer } from '../../apiserver/auth/service-account-tokens.ts';
import { normalizeEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';
import { decodeBody } from '../decode-body.ts';
import { jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';

/** Handles a SelfSubjectReview, which backs `kubectl auth whoami`. */
export function reviewSelf({ resource, user }: ApiCall): WebResponse {
  const { kind, apiVersion } = resource;
  const status = { userInfo: toUserInfo(user) };
  return jsonResponse({ kind, apiVersion, metadata: {}, status }, 201);
}

/**
 * Handles a TokenReview, which identifies the user of a token.
 * Upstream: kubernetes pkg/registry/authentication/tokenreview/storage.go.
 */
export function reviewToken(call: ApiCall): WebResponse {
  const { spec } = decodeBody(call).object as Unstructured & TokenReview;
  if (!spec?.token) throw badRequest('token is required for TokenReview in authentication');
  const { kind, apiVersion } = call.resource;
  const status = authenticateToken(
    call,
    spec.token,
    spec.audiences?.length ? spec.audiences : [tokenIssuer],
  );
  return jsonResponse(normalizeEmptyFields({ kind, apiVersion, metadata: {}, spec, status }), 201);
}

function authenticateToken(
  { apiserver }: ApiCall,
  token: string,
  audiences: string[],
): TokenReview['status'] {
  try {
    const user = apiserver.auth.authenticateToken(token, audiences);
    const tokenAudiences = [readToken(token)?.claims.aud ?? audiences].flat();
    const shared = audiences.filter((each) => tokenAudiences.includes(each));
    return { authenticated: true, user: toUserInfo(user), audiences: shared };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { user: {}, error: 'invalid bearer token' };
  }
}

function toUserInfo({ name, uid, groups, extra }: User) {
  const extraField = Object.keys(extra).length > 0 && { extra };
  return { username: name, ...(uid && { uid }), groups, ...extraField };
}
