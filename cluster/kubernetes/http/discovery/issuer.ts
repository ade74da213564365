import { tokenIssuer } from '../../apiserver/auth/service-account-tokens.ts';
import type { ApiBackend } from '../api-backend.ts';
import { jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';

const keysPath = '/openid/v1/jwks';

/**
 * Serves the issuer and public key that let others verify ServiceAccount tokens without calling the
 * apiserver. Returns undefined for other paths.
 * Upstream: kubernetes pkg/serviceaccount/openidmetadata.go, and OpenID Connect Discovery 1.0.
 */
export function handleIssuerDiscovery(
  path: string,
  { access: { tokenKey } }: Pick<ApiBackend, 'access'>,
): WebResponse | undefined {
  if (!tokenKey) return undefined;
  if (path === '/.well-known/openid-configuration')
    return jsonResponse({
      issuer: tokenIssuer,
      jwks_uri: `${tokenIssuer}${keysPath}`,
      response_types_supported: ['id_token'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: ['ES256'],
    });
  if (path !== keysPath) return undefined;
  const { d: _, ...key } = tokenKey;
  const keys = [{ use: 'sig', alg: 'ES256', ...key }];
  return jsonResponse({ keys }, 200, { 'content-type': 'application/jwk-set+json' });
}
