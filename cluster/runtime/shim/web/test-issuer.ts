import { createPublicKey, verify, type webcrypto } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type RequestOptions, request } from 'node:https';
import { json } from 'node:stream/consumers';

const accountFolder = '/var/run/secrets/kubernetes.io/serviceaccount';

interface Claims {
  readonly iss: string;
  readonly aud: string | readonly string[];
  readonly exp: number;
}

/**
 * Verifies a service account token as a third party would, using the keys that its issuer
 * publishes. `flags` specify the token file and the audience. Upstream: kubernetes
 * test/images/agnhost/openidmetadata.
 */
export async function testIssuer(
  flags: Readonly<Record<string, string>>,
  root = '',
): Promise<void> {
  try {
    const token = readFileSync(`${root}${flags['token-path']}`, 'utf8').trim();
    console.log('OK: Got token');
    const [header = '', claims = '', signature = ''] = token.split('.');
    const { iss, aud, exp }: Claims = decodeJwtPart(claims);
    console.log(`OK: got issuer ${iss}`);
    const options = readCredentials(root);
    const { issuer, jwks_uri } = await getJson(`${iss}/.well-known/openid-configuration`, options);
    if (issuer !== iss) throw new Error(`the issuer identifies itself as ${issuer}`);
    const { keys } = await getJson(jwks_uri, options);
    console.log(`OK: Constructed OIDC provider for issuer ${iss}`);
    const signed = Buffer.from(`${header}.${claims}`);
    if (!keys.some((key: webcrypto.JsonWebKey) => isSignedWith(key, signed, signature)))
      throw new Error("the token isn't signed by any of the issuer's keys");
    console.log('OK: Validated signature on JWT');
    if (![aud].flat().includes(flags.audience ?? ''))
      throw new Error(`expected audience ${flags.audience} got ${aud}`);
    if (exp * 1000 < Date.now()) throw new Error('the token has expired');
    console.log('OK: Got valid claims from token!');
  } catch (error) {
    console.error((error as Error).message);
    process.exitCode = 1;
  }
}

function decodeJwtPart(part: string) {
  return JSON.parse(Buffer.from(part, 'base64url').toString());
}

/** Loads the service account credentials that a Pod uses to call the apiserver. */
function readCredentials(root: string): RequestOptions {
  const [ca, token] = ['ca.crt', 'token'].map((name) =>
    readFileSync(`${root}${accountFolder}/${name}`, 'utf8'),
  );
  return { ca, headers: { authorization: `Bearer ${token}` } };
}

// biome-ignore lint/suspicious/noExplicitAny: the caller inspects the response.
async function getJson(url: string, options: RequestOptions): Promise<any> {
  const [response] = await once(request(url, options).end(), 'response');
  const body = await json(response);
  if (response.statusCode === 200) return body;
  throw new Error(`${url}: ${response.statusCode} ${(body as { message?: string }).message}`);
}

function isSignedWith(key: webcrypto.JsonWebKey, signed: Buffer, signature: string): boolean {
  const publicKey = createPublicKey({ key, format: 'jwk' });
  const options = { key: publicKey, dsaEncoding: 'ieee-p1363' } as const;
  return verify('sha256', signed, options, Buffer.from(signature, 'base64url'));
}
