import { createPublicKey, type JsonWebKey, verify } from 'node:crypto';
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
 * Checks the token of a file as somebody else would: with the key that its issuer publishes. `flags` name the file and for whom the
 * token is meant. Upstream: kubernetes test/images/agnhost/openidmetadata.
 */
export async function testIssuer(
  flags: Readonly<Record<string, string>>,
  root = '',
): Promise<void> {
  try {
    const token = readFileSync(`${root}${flags['token-path']}`, 'utf8').trim();
    console.log('OK: Got token');
    const [header = '', claims = '', signature = ''] = token.split('.');
    const { iss, aud, exp }: Claims = readPart(claims);
    console.log(`OK: got issuer ${iss}`);
    const options = readOptions(root);
    const { issuer, jwks_uri } = await get(`${iss}/.well-known/openid-configuration`, options);
    if (issuer !== iss) throw new Error(`the issuer identifies itself as ${issuer}`);
    const { keys } = await get(jwks_uri, options);
    console.log(`OK: Constructed OIDC provider for issuer ${iss}`);
    const signed = Buffer.from(`${header}.${claims}`);
    if (!keys.some((key: JsonWebKey) => isSignedWith(key, signed, signature)))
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

function readPart(part: string) {
  return JSON.parse(Buffer.from(part, 'base64url').toString());
}

/** With them, a program in a Pod speaks to the apiserver. */
function readOptions(root: string): RequestOptions {
  const [ca, token] = ['ca.crt', 'token'].map((name) =>
    readFileSync(`${root}${accountFolder}/${name}`, 'utf8'),
  );
  return { ca, headers: { authorization: `Bearer ${token}` } };
}

// biome-ignore lint/suspicious/noExplicitAny: the caller looks at what has come.
async function get(url: string, options: RequestOptions): Promise<any> {
  const [answer] = await once(request(url, options).end(), 'response');
  const body = await json(answer);
  if (answer.statusCode === 200) return body;
  throw new Error(`${url}: ${answer.statusCode} ${(body as { message?: string }).message}`);
}

function isSignedWith(key: JsonWebKey, signed: Buffer, signature: string): boolean {
  const publicKey = createPublicKey({ key, format: 'jwk' });
  const options = { key: publicKey, dsaEncoding: 'ieee-p1363' } as const;
  return verify('sha256', signed, options, Buffer.from(signature, 'base64url'));
}
