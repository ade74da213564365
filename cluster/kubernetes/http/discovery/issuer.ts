import { tokenIssuer } from '../../apiserver/auth/service-account-tokens.ts';
import { answerObject } from '../answers.ts';
import type { ApiBackend } from '../api-backend.ts';
import type { WebAnswer } from '../web-request.ts';

const keysPath = '/openid/v1/jwks';

/**
 * Tells others how to check the tokens of ServiceAccounts without asking the apiserver: who issues them, and with which key.
 * Undefined for other paths. Upstream: kubernetes pkg/serviceaccount/openidmetadata.go, and OpenID Connect Discovery 1.0.
 */
export function answerIssuer(
  path: string,
  { access: { tokenKey } }: Pick<ApiBackend, 'access'>,
): WebAnswer | undefined {
  if (!tokenKey) return undefined;
  if (path === '/.well-known/openid-configuration')
    return answerObject({
      issuer: tokenIssuer,
      jwks_uri: `${tokenIssuer}${keysPath}`,
      response_types_supported: ['id_token'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: ['ES256'],
    });
  if (path !== keysPath) return undefined;
  const { d: _, ...key } = tokenKey;
  const keys = [{ use: 'sig', alg: 'ES256', ...key }];
  return answerObject({ keys }, 200, { 'content-type': 'application/jwk-set+json' });
}
