import { formatTime, type User } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { authenticateRequest } from '#exercise/apiserver/authentication';
import { batch } from '#suite';
import { anyRequest, modelOfRequest } from '../any.ts';
import * as certificates from '../certificates.ts';
import { token } from '../tokens.ts';
import {
  bootstrapToken,
  claims,
  ending,
  endingOf,
  now,
  secretsIn,
  tokenSecretOf,
  tokensOf,
  user,
  web,
} from '../world.ts';
import { nameOf, nothing } from './words.ts';

const unauthorized = 'throws ApiError 401 Unauthorized';

/** Rule 16, and all the others. */
export function allTogether(): void {
  const { ann, authority, forged, formerAuthority } = certificates;
  const bearer = (text: string) => ({ authorization: [`Bearer ${text}`] });
  const config = { authorities: [authority], serviceAccounts: tokensOf(), anonymous: true };
  const { get: bootstrapSecrets } = secretsIn(
    tokenSecretOf({ expiration: formatTime(now + 60_000) }),
  );

  function asking(
    credentials: Parameters<typeof authenticateRequest>[1],
    more: Partial<Parameters<typeof authenticateRequest>[0]> = {},
    at = now,
  ) {
    const call = () =>
      authenticateRequest({ ...config, bootstrapSecrets, ...more }, credentials, at);
    return ending(call) as User | string;
  }

  it('authenticates a client certificate (rule 16)', () => {
    expect(asking({ headers: {}, clientCertificate: ann })).toMatchObject({
      name: 'ann',
      groups: ['dev', 'ops', 'system:authenticated'],
    });
  });

  it('trusts every certificate authority (rule 16)', () => {
    const found = asking(
      { headers: {}, clientCertificate: ann },
      { authorities: [formerAuthority, authority] },
    );
    expect(nameOf(found), 'the first of two authorities has expired').toBe('ann');
  });

  it('authenticates a service account token (rule 16)', () => {
    expect(asking({ headers: bearer(token(claims())) })).toEqual({
      ...web,
      groups: [...web.groups, 'system:authenticated'],
    });
  });

  it('authenticates a bootstrap token (rule 16)', () => {
    expect(asking({ headers: bearer(bootstrapToken) })).toEqual(
      user('system:bootstrap:abcdef', 'system:bootstrappers', 'system:authenticated'),
    );
  });

  it("treats a request with no credentials as anonymous, if that's allowed (rules 6 and 16)", () => {
    expect(asking(nothing)).toEqual(user('system:anonymous', 'system:unauthenticated'));
    expect(asking(nothing, { anonymous: false })).toBe(unauthorized);
  });

  it('prefers a certificate to a token (rule 16)', () => {
    const both = { headers: bearer(bootstrapToken), clientCertificate: ann };
    expect(asking(both)).toMatchObject({ name: 'ann' });
  });

  it('accepts a request if only one of its two credentials is valid (rules 2 and 16)', () => {
    const badToken = { headers: bearer('nonsense'), clientCertificate: ann };
    expect(asking(badToken)).toMatchObject({ name: 'ann' });
    const badCertificate = { headers: bearer(bootstrapToken), clientCertificate: forged };
    expect(asking(badCertificate)).toMatchObject({ name: 'system:bootstrap:abcdef' });
  });

  it('responds with 401 to a lone invalid credential, even if anonymous is allowed (rules 7 and 16)', () => {
    const wrongOnes = {
      'a forged certificate': { headers: {}, clientCertificate: forged },
      'a server certificate': { headers: {}, clientCertificate: certificates.server },
      'a token that no authenticator recognizes': { headers: bearer('nonsense') },
      'an expired token': { headers: bearer(token(claims({ exp: 1 }))) },
      'a token from another issuer': { headers: bearer(token(claims({ iss: 'x' }))) },
      'an invalid bootstrap token': { headers: bearer(bootstrapToken.replace('0', 'x')) },
    };
    for (const [what, credentials] of Object.entries(wrongOnes))
      expect(asking(credentials), what).toBe(unauthorized);
  });

  it("doesn't treat a header without a bearer token as a credential (rules 9 and 16)", () => {
    for (const header of ['Basic YTpi', 'Bearer ']) {
      const headers = { authorization: [header] };
      expect(nameOf(asking({ headers })), JSON.stringify(header)).toBe('system:anonymous');
      expect(asking({ headers, clientCertificate: forged }), 'with a forged certificate').toBe(
        unauthorized,
      );
    }
  });

  it('accepts a valid credential with anonymous access and bootstrap tokens disabled (rule 16)', () => {
    const strict = { anonymous: false, bootstrapSecrets: undefined };
    expect(nameOf(asking({ headers: {}, clientCertificate: ann }, strict))).toBe('ann');
    expect(nameOf(asking({ headers: bearer(token(claims())) }, strict))).toBe(web.name);
  });

  it('prefers a certificate to a service account token (rule 16)', () => {
    const headers = bearer(token(claims()));
    expect(nameOf(asking({ headers, clientCertificate: ann }))).toBe('ann');
    expect(
      nameOf(asking({ headers, clientCertificate: forged })),
      'the certificate is forged',
    ).toBe(web.name);
  });

  it("rejects a bootstrap token if it has expired or they're disabled (rules 10 and 16)", () => {
    const machine = { headers: bearer(bootstrapToken) };
    expect(asking(machine, {}, now + 60_000), 'it has expired').toBe(unauthorized);
    expect(asking(machine, { bootstrapSecrets: undefined }), 'bootstrap tokens are disabled').toBe(
      unauthorized,
    );
  });

  it('agrees with a simple model on whether any request is authenticated, anonymous or rejected', () => {
    const property = fc.property(casesOf(anyRequest, 40), (requests) => {
      const calls = requests.map(({ credentials, anonymous }) => [
        { ...config, bootstrapSecrets, anonymous },
        credentials,
        now,
      ]);
      const endings = batch(authenticateRequest, calls).map(endingOf);
      for (const [i, request] of requests.entries())
        expect(nameOf(endings[i]), String(request)).toBe(modelOfRequest(request));
    });
    fc.assert(property, { numRuns: 1 });
  });
}
