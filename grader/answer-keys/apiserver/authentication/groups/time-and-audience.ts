import { it } from 'vitest';
import { claims, createTokenConfig, now, nowSeconds, shopObjects, webUser } from '../fixtures.ts';
import { signToken } from '../tokens.ts';
import { expectAllTokens, expectToken } from './expect-token.ts';
import { rejected } from './fake-authenticators.ts';

/** Tests the `exp`, `nbf`, `iat` and `aud` claims (rules 14 and 15). */
export function testTimeAndAudience(): void {
  it('rejects an expired token (rule 14)', () => {
    expectToken(signToken(claims({ exp: nowSeconds - 3600 })), { why: 'expired an hour ago' }).toBe(
      rejected,
    );
    expectToken(signToken(claims({ exp: nowSeconds + 3600 })), {
      why: 'expires in an hour',
    }).toEqual(webUser);
  });

  it('allows exp to be at most 60 s in the past (rule 14)', () => {
    const text = signToken(claims({ exp: nowSeconds - 60 }));
    expectToken(text, { why: 'ended 60 s ago' }).toEqual(webUser);
    expectToken(text, { why: 'a millisecond later', at: now + 1 }).toBe(rejected);
  });

  it("accepts a token that's valid for many years (rule 14)", () => {
    const text = signToken(claims({ exp: 2 ** 33, nbf: 1, iat: nowSeconds - 4e8 }));
    expectToken(text, { why: '13 years old, expires in 2242' }).toEqual(webUser);
    const withoutExpiry = signToken(claims({ iat: nowSeconds - 4e8 }));
    expectToken(withoutExpiry, { why: '13 years old, no exp' }).toEqual(webUser);
  });

  it('treats an exp of 0 as long expired (rule 14)', () => {
    expectToken(signToken(claims({ exp: 0 }))).toBe(rejected);
  });

  it('allows nbf and iat to be at most 60 s in the future (rule 14)', () => {
    for (const claim of ['nbf', 'iat']) {
      const text = signToken(claims({ [claim]: nowSeconds + 60 }));
      expectToken(text, { why: `${claim} in 60 s` }).toEqual(webUser);
      expectToken(text, { why: `${claim} in 60 s and a millisecond`, at: now - 1 }).toBe(rejected);
    }
    const late = signToken(claims({ nbf: nowSeconds - 60, iat: nowSeconds + 3600 }));
    expectToken(late, { why: 'nbf is in the past, iat is in an hour' }).toBe(rejected);
    const early = signToken(claims({ nbf: nowSeconds + 3600, iat: nowSeconds - 60 }));
    expectToken(early, { why: 'nbf is in an hour, iat is in the past' }).toBe(rejected);
    expectToken(early, { why: 'the same token an hour later', at: now + 3_600_000 }).toEqual(
      webUser,
    );
  });

  it('rejects a token meant for a different audience (rule 15)', () => {
    expectToken(signToken(claims({ aud: ['api'] })), { why: 'for api' }).toEqual(webUser);
    expectToken(signToken(claims({ aud: ['vault'] })), { why: 'for vault' }).toBe(rejected);
  });

  it('accepts a token if any of its audiences is one of ours (rule 15)', () => {
    const config = createTokenConfig(shopObjects, { audiences: ['api', 'https://api'] });
    expectToken(signToken(claims({ aud: ['vault', 'https://api'] })), { config }).toEqual(webUser);
    expectToken(signToken(claims({ aud: ['vault', 'ci', 'db', 'api'] })), { config }).toEqual(
      webUser,
    );
  });

  it('accepts a single string as aud, and compares whole strings (rule 15)', () => {
    expectToken(signToken(claims({ aud: 'api' })), { why: 'for api' }).toEqual(webUser);
    const others = ['api2', 'ap', 'API', 'vault api', 'vault,api', 'kubernetes'];
    expectAllTokens(
      rejected,
      others.map((aud) => [signToken(claims({ aud })), `for '${aud}'`]),
    );
  });

  it("doesn't accept an issuer as an audience (rule 15)", () => {
    expectToken(signToken(claims({ aud: ['https://api'] })), {
      why: 'our only audience is api',
    }).toBe(rejected);
  });

  it('rejects a token with an audience if the apiserver has none (rule 15)', () => {
    const config = createTokenConfig(shopObjects, { audiences: [] });
    expectToken(signToken(claims({ aud: ['vault'] })), { config }).toBe(rejected);
  });

  it('accepts a token that has no audience (rule 15)', () => {
    expectToken(signToken(claims({ aud: [] })), { why: 'an empty array' }).toEqual(webUser);
    expectToken(signToken(claims()), { why: 'no aud' }).toEqual(webUser);
  });
}
