import { it } from 'vitest';
import { claims, createTokenConfig, now, nowSeconds, shopObjects, webUser } from '../fixtures.ts';
import { signToken } from '../tokens.ts';
import { expectAllTokens, expectToken } from './expect-token.ts';
import { rejected } from './fake-authenticators.ts';

const onlyApi = 'Our only audience is "api".';

/** Tests the `exp`, `nbf`, `iat` and `aud` claims (rules 14 and 15). */
export function testTimeAndAudience(): void {
  it('rejects an expired token (rule 14)', () => {
    expectToken(signToken(claims({ exp: nowSeconds - 3600 })), {
      why: 'exp (in seconds) is an hour before now (in milliseconds).',
    }).toBe(rejected);
    expectToken(signToken(claims({ exp: nowSeconds + 3600 })), {
      why: "This token hasn't expired: exp (in seconds) is an hour after now (in milliseconds).",
    }).toEqual(webUser);
  });

  it('allows exp to be at most 60 s in the past (rule 14)', () => {
    const text = signToken(claims({ exp: nowSeconds - 60 }));
    expectToken(text, { why: 'exp is exactly 60 s in the past.' }).toEqual(webUser);
    expectToken(text, { why: 'exp is 60.001 s in the past.', at: now + 1 }).toBe(rejected);
  });

  it("accepts a token that's valid for many years (rule 14)", () => {
    const text = signToken(claims({ exp: 2 ** 33, nbf: 1, iat: nowSeconds - 4e8 }));
    expectToken(text, {
      why: 'nbf and iat are years in the past, and exp is in the year 2242.',
    }).toEqual(webUser);
    const withoutExpiry = signToken(claims({ iat: nowSeconds - 4e8 }));
    expectToken(withoutExpiry, { why: "iat is 13 years in the past, and there's no exp." }).toEqual(
      webUser,
    );
  });

  it('treats an exp of 0 as long expired (rule 14)', () => {
    expectToken(signToken(claims({ exp: 0 }))).toBe(rejected);
  });

  it('allows nbf and iat to be at most 60 s in the future (rule 14)', () => {
    for (const claim of ['nbf', 'iat']) {
      const text = signToken(claims({ [claim]: nowSeconds + 60 }));
      expectToken(text, { why: `${claim} is exactly 60 s in the future.` }).toEqual(webUser);
      expectToken(text, { why: `${claim} is 60.001 s in the future.`, at: now - 1 }).toBe(rejected);
    }
    const late = signToken(claims({ nbf: nowSeconds - 60, iat: nowSeconds + 3600 }));
    expectToken(late, { why: 'nbf is in the past, but iat is an hour in the future.' }).toBe(
      rejected,
    );
    const early = signToken(claims({ nbf: nowSeconds + 3600, iat: nowSeconds - 60 }));
    expectToken(early, { why: 'iat is in the past, but nbf is an hour in the future.' }).toBe(
      rejected,
    );
    expectToken(early, {
      why: 'nbf is exactly now, and iat is in the past.',
      at: now + 3_600_000,
    }).toEqual(webUser);
  });

  it('rejects a token meant for a different audience (rule 15)', () => {
    expectToken(signToken(claims({ aud: ['api'] })), { why: onlyApi }).toEqual(webUser);
    expectToken(signToken(claims({ aud: ['vault'] })), { why: onlyApi }).toBe(rejected);
  });

  it('accepts a token if any of its audiences is one of ours (rule 15)', () => {
    const why = 'Our audiences are "api" and "https://api".';
    const config = createTokenConfig(shopObjects, { audiences: ['api', 'https://api'] });
    expectToken(signToken(claims({ aud: ['vault', 'https://api'] })), { why, config }).toEqual(
      webUser,
    );
    expectToken(signToken(claims({ aud: ['vault', 'ci', 'db', 'api'] })), { why, config }).toEqual(
      webUser,
    );
  });

  it('accepts a single string as aud, and compares whole strings (rule 15)', () => {
    expectToken(signToken(claims({ aud: 'api' })), { why: onlyApi }).toEqual(webUser);
    const others = ['api2', 'ap', 'API', 'vault api', 'vault,api', 'kubernetes'];
    expectAllTokens(
      rejected,
      others.map((aud) => signToken(claims({ aud }))),
      onlyApi,
    );
  });

  it("doesn't accept an issuer as an audience (rule 15)", () => {
    expectToken(signToken(claims({ aud: ['https://api'] })), {
      why: onlyApi,
    }).toBe(rejected);
  });

  it('rejects a token with an audience if the apiserver has none (rule 15)', () => {
    const config = createTokenConfig(shopObjects, { audiences: [] });
    expectToken(signToken(claims({ aud: ['vault'] })), {
      why: '`audiences` is empty.',
      config,
    }).toBe(rejected);
  });

  it('accepts a token that has no audience (rule 15)', () => {
    expectToken(signToken(claims({ aud: [] }))).toEqual(webUser);
    expectToken(signToken(claims()), { why: "There's no aud." }).toEqual(webUser);
  });
}
