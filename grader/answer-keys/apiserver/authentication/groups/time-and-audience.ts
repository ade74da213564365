import { it } from 'vitest';
import { token } from '../tokens.ts';
import { claims, now, nowSeconds, shop, tokensOf, web } from '../world.ts';
import { expectOfAll, judged } from './judged.ts';
import { wrong } from './words.ts';

/** Rules 14 and 15. */
export function timeAndAudience(): void {
  it('rejects an expired token (rule 14)', () => {
    judged(token(claims({ exp: nowSeconds - 3600 })), { why: 'expired an hour ago' }).toBe(wrong);
    judged(token(claims({ exp: nowSeconds + 3600 })), { why: 'expires in an hour' }).toEqual(web);
  });

  it('allows exp to be at most 60 s in the past (rule 14)', () => {
    const text = token(claims({ exp: nowSeconds - 60 }));
    judged(text, { why: 'ended 60 s ago' }).toEqual(web);
    judged(text, { why: 'a millisecond later', at: now + 1 }).toBe(wrong);
  });

  it("accepts a token that's valid for many years (rule 14)", () => {
    const text = token(claims({ exp: 2 ** 33, nbf: 1, iat: nowSeconds - 4e8 }));
    judged(text, { why: '13 years old, expires in 2242' }).toEqual(web);
    const endless = token(claims({ iat: nowSeconds - 4e8 }));
    judged(endless, { why: '13 years old, no exp' }).toEqual(web);
  });

  it('treats an exp of 0 as long expired (rule 14)', () => {
    judged(token(claims({ exp: 0 }))).toBe(wrong);
  });

  it('allows nbf and iat to be at most 60 s in the future (rule 14)', () => {
    for (const claim of ['nbf', 'iat']) {
      const text = token(claims({ [claim]: nowSeconds + 60 }));
      judged(text, { why: `${claim} in 60 s` }).toEqual(web);
      judged(text, { why: `${claim} in 60 s and a millisecond`, at: now - 1 }).toBe(wrong);
    }
    const late = token(claims({ nbf: nowSeconds - 60, iat: nowSeconds + 3600 }));
    judged(late, { why: 'nbf is in the past, iat is in an hour' }).toBe(wrong);
    const early = token(claims({ nbf: nowSeconds + 3600, iat: nowSeconds - 60 }));
    judged(early, { why: 'nbf is in an hour, iat is in the past' }).toBe(wrong);
    judged(early, { why: 'the same token an hour later', at: now + 3_600_000 }).toEqual(web);
  });

  it('rejects a token meant for a different audience (rule 15)', () => {
    judged(token(claims({ aud: ['api'] })), { why: 'for api' }).toEqual(web);
    judged(token(claims({ aud: ['vault'] })), { why: 'for vault' }).toBe(wrong);
  });

  it('accepts a token if any of its audiences is one of ours (rule 15)', () => {
    const config = tokensOf(shop, { audiences: ['api', 'https://api'] });
    judged(token(claims({ aud: ['vault', 'https://api'] })), { config }).toEqual(web);
    judged(token(claims({ aud: ['vault', 'ci', 'db', 'api'] })), { config }).toEqual(web);
  });

  it('accepts a single string as aud, and compares whole strings (rule 15)', () => {
    judged(token(claims({ aud: 'api' })), { why: 'for api' }).toEqual(web);
    const others = ['api2', 'ap', 'API', 'vault api', 'vault,api', 'kubernetes'];
    expectOfAll(
      wrong,
      others.map((aud) => [token(claims({ aud })), `for '${aud}'`]),
    );
  });

  it("doesn't accept an issuer as an audience (rule 15)", () => {
    judged(token(claims({ aud: ['https://api'] })), { why: 'our only audience is api' }).toBe(
      wrong,
    );
  });

  it('rejects a token with an audience if the apiserver has none (rule 15)', () => {
    const config = tokensOf(shop, { audiences: [] });
    judged(token(claims({ aud: ['vault'] })), { config }).toBe(wrong);
  });

  it('accepts a token that has no audience (rule 15)', () => {
    judged(token(claims({ aud: [] })), { why: 'an empty array' }).toEqual(web);
    judged(token(claims()), { why: 'no aud' }).toEqual(web);
  });
}
