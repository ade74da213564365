import { formatTime, type User } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { authenticateRequest } from '#exercise/apiserver/authentication';
import { batch } from '#suite';
import * as certificates from '../certificates.ts';
import {
  batchOutcomeOf,
  bootstrapToken,
  claims,
  createSecretGetter,
  createTokenConfig,
  createTokenSecret,
  expectOutcome,
  now,
  outcomeOf,
  user,
  webUser,
} from '../fixtures.ts';
import { anyRequest, expectedOutcome } from '../random-requests.ts';
import { signToken } from '../tokens.ts';
import { nameOf, noCredentials } from './fake-authenticators.ts';
import { showCall } from './show-call.ts';

const unauthorized = 'throws ApiError 401 Unauthorized';

const userName = "Compared: the user's name, or what the call throws";

/** Tests `authenticateRequest`, which combines all the authenticators (rule 16). */
export function testAuthenticateRequest(): void {
  const { ann, authority, forged, formerAuthority } = certificates;
  const bearer = (text: string) => ({ authorization: [`Bearer ${text}`] });
  const config = {
    authorities: [authority],
    serviceAccounts: createTokenConfig(),
    anonymous: true,
  };
  const { get: bootstrapSecrets } = createSecretGetter(
    createTokenSecret({ expiration: formatTime(now + 60_000) }),
  );

  function authenticateWith(
    credentials: Parameters<typeof authenticateRequest>[1],
    overrides: Partial<Parameters<typeof authenticateRequest>[0]> = {},
    at = now,
  ) {
    const call = () =>
      authenticateRequest({ ...config, bootstrapSecrets, ...overrides }, credentials, at);
    return outcomeOf(() => showCall(`authenticateRequest(config, credentials, ${at})`, call)) as
      | User
      | string;
  }

  it('authenticates a client certificate (rule 16)', () => {
    expectOutcome(
      authenticateWith({ headers: {}, clientCertificate: ann }),
      "The request has ann's valid certificate and no token.",
    ).toMatchObject({
      name: 'ann',
      groups: ['dev', 'ops', 'system:authenticated'],
    });
  });

  it('trusts every certificate authority (rule 16)', () => {
    const outcome = authenticateWith(
      { headers: {}, clientCertificate: ann },
      { authorities: [formerAuthority, authority] },
    );
    expect(
      nameOf(outcome),
      `ann's certificate is from the second of two authorities. ${userName}`,
    ).toBe('ann');
  });

  it('authenticates a service account token (rule 16)', () => {
    expectOutcome(
      authenticateWith({ headers: bearer(signToken(claims())) }),
      'The request has a valid service account token and no certificate.',
    ).toEqual({
      ...webUser,
      groups: [...webUser.groups, 'system:authenticated'],
    });
  });

  it('authenticates a bootstrap token (rule 16)', () => {
    expectOutcome(
      authenticateWith({ headers: bearer(bootstrapToken) }),
      'The request has a valid bootstrap token, and bootstrapSecrets is set.',
    ).toEqual(user('system:bootstrap:abcdef', 'system:bootstrappers', 'system:authenticated'));
  });

  it("treats a request with no credentials as anonymous, if that's allowed (rules 6 and 16)", () => {
    expectOutcome(
      authenticateWith(noCredentials),
      'The request has no credentials, and anonymous is true.',
    ).toEqual(user('system:anonymous', 'system:unauthenticated'));
    expectOutcome(
      authenticateWith(noCredentials, { anonymous: false }),
      'The request has no credentials, and anonymous is false.',
    ).toBe(unauthorized);
  });

  it('prefers a certificate to a token (rule 16)', () => {
    const both = { headers: bearer(bootstrapToken), clientCertificate: ann };
    expectOutcome(
      authenticateWith(both),
      "The request has ann's certificate and a bootstrap token. Both are valid.",
    ).toMatchObject({ name: 'ann' });
  });

  it('accepts a request if only one of its two credentials is valid (rules 2 and 16)', () => {
    const badToken = { headers: bearer('nonsense'), clientCertificate: ann };
    expectOutcome(
      authenticateWith(badToken),
      "Rules 16 and 2: The request has ann's valid certificate and an invalid token.",
    ).toMatchObject({ name: 'ann' });
    const badCertificate = { headers: bearer(bootstrapToken), clientCertificate: forged };
    expectOutcome(
      authenticateWith(badCertificate),
      'Rules 16 and 2: The request has a forged certificate and a valid bootstrap token.',
    ).toMatchObject({ name: 'system:bootstrap:abcdef' });
  });

  it('responds with 401 to a lone invalid credential, even if anonymous is allowed (rules 7 and 16)', () => {
    const invalidCredentials = {
      'a forged certificate': { headers: {}, clientCertificate: forged },
      'a server certificate': { headers: {}, clientCertificate: certificates.server },
      'a token that no authenticator recognizes': { headers: bearer('nonsense') },
      'an expired token': { headers: bearer(signToken(claims({ exp: 1 }))) },
      'a token from another issuer': { headers: bearer(signToken(claims({ iss: 'x' }))) },
      'an invalid bootstrap token': { headers: bearer(bootstrapToken.replace('0', 'x')) },
    };
    for (const [description, credentials] of Object.entries(invalidCredentials))
      expectOutcome(
        authenticateWith(credentials),
        `The request's only credential is ${description}.`,
      ).toBe(unauthorized);
  });

  it("doesn't treat a header without a bearer token as a credential (rules 9 and 16)", () => {
    for (const header of ['Basic YTpi', 'Bearer ']) {
      const headers = { authorization: [header] };
      expect(
        nameOf(authenticateWith({ headers })),
        `The request has only the authorization header "${header}", and anonymous is true. ${userName}`,
      ).toBe('system:anonymous');
      expectOutcome(
        authenticateWith({ headers, clientCertificate: forged }),
        'Rules 7 and 16: The request has a forged certificate and no bearer token.',
      ).toBe(unauthorized);
    }
  });

  it('accepts a valid credential with anonymous access and bootstrap tokens disabled (rule 16)', () => {
    const strict = { anonymous: false, bootstrapSecrets: undefined };
    expect(
      nameOf(authenticateWith({ headers: {}, clientCertificate: ann }, strict)),
      `The request has ann's valid certificate, anonymous is false, and bootstrapSecrets isn't set. ${userName}`,
    ).toBe('ann');
    expect(
      nameOf(authenticateWith({ headers: bearer(signToken(claims())) }, strict)),
      `The request has a valid service account token, and bootstrapSecrets isn't set. ${userName}`,
    ).toBe(webUser.name);
  });

  it('prefers a certificate to a service account token (rule 16)', () => {
    const headers = bearer(signToken(claims()));
    expect(
      nameOf(authenticateWith({ headers, clientCertificate: ann })),
      `The request has ann's certificate and a service account token. Both are valid. ${userName}`,
    ).toBe('ann');
    expect(
      nameOf(authenticateWith({ headers, clientCertificate: forged })),
      `The request has a forged certificate and a valid service account token. ${userName}`,
    ).toBe(webUser.name);
  });

  it("rejects a bootstrap token if it has expired or they're disabled (rules 10 and 16)", () => {
    const joiningNode = { headers: bearer(bootstrapToken) };
    expectOutcome(
      authenticateWith(joiningNode, {}, now + 60_000),
      "Rules 16 and 10: The request's bootstrap token expires exactly now, so authenticateBootstrapToken rejects it.",
    ).toBe(unauthorized);
    expectOutcome(
      authenticateWith(joiningNode, { bootstrapSecrets: undefined }),
      "Rules 16 and 10: The request has a bootstrap token, but bootstrapSecrets isn't set.",
    ).toBe(unauthorized);
  });

  it('agrees with a simple model on whether any request is authenticated, anonymous or rejected', async () => {
    const property = fc.property(casesOf(anyRequest, 40), (requests) => {
      const calls = requests.map(({ credentials, anonymous }) => [
        { ...config, bootstrapSecrets, anonymous },
        credentials,
        now,
      ]);
      const outcomes = batch(authenticateRequest, calls).map(batchOutcomeOf);
      for (const [i, request] of requests.entries())
        expect(nameOf(outcomes[i]), `Rule 16: The request has ${request}. ${userName}`).toBe(
          expectedOutcome(request),
        );
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
