import { it } from 'vitest';
import { token } from '../tokens.ts';
import { claims, now, nowSeconds, shop, tokensOf, web } from '../world.ts';
import { expectOfAll, judged } from './judged.ts';
import { wrong } from './words.ts';

/** Rules 14 and 15. */
export function timeAndAudience(): void {
  it('an expired token is wrong (rule 14)', () => {
    judged(token(claims({ exp: nowSeconds - 3600 })), { why: 'ended an hour ago' }).toBe(wrong);
    judged(token(claims({ exp: nowSeconds + 3600 })), { why: 'ends in an hour' }).toEqual(web);
  });

  it('exp can be 60 s in the past, and no more (rule 14)', () => {
    const text = token(claims({ exp: nowSeconds - 60 }));
    judged(text, { why: 'ended 60 s ago' }).toEqual(web);
    judged(text, { why: 'a millisecond later', at: now + 1 }).toBe(wrong);
  });

  it('a token can live for many years (rule 14)', () => {
    const text = token(claims({ exp: 2 ** 33, nbf: 1, iat: nowSeconds - 4e8 }));
    judged(text, { why: '13 years old, ends in 2242' }).toEqual(web);
    const endless = token(claims({ iat: nowSeconds - 4e8 }));
    judged(endless, { why: '13 years old, no exp' }).toEqual(web);
  });

  it('an exp of 0 is a time, and long past (rule 14)', () => {
    judged(token(claims({ exp: 0 }))).toBe(wrong);
  });

  it('nbf and iat can be 60 s in the future, and no more (rule 14)', () => {
    for (const claim of ['nbf', 'iat']) {
      const text = token(claims({ [claim]: nowSeconds + 60 }));
      judged(text, { why: `${claim} in 60 s` }).toEqual(web);
      judged(text, { why: `${claim} in 60 s and a millisecond`, at: now - 1 }).toBe(wrong);
    }
    const late = token(claims({ nbf: nowSeconds - 60, iat: nowSeconds + 3600 }));
    judged(late, { why: 'nbf is past, iat is in an hour' }).toBe(wrong);
    const early = token(claims({ nbf: nowSeconds + 3600, iat: nowSeconds - 60 }));
    judged(early, { why: 'nbf is in an hour, iat is past' }).toBe(wrong);
    judged(early, { why: 'the same token in an hour', at: now + 3_600_000 }).toEqual(web);
  });

  it('a token must be meant for us (rule 15)', () => {
    judged(token(claims({ aud: ['api'] })), { why: 'for api' }).toEqual(web);
    judged(token(claims({ aud: ['vault'] })), { why: 'for vault' }).toBe(wrong);
  });

  it('one of its audiences is enough, and one of our names (rule 15)', () => {
    const config = tokensOf(shop, { audiences: ['api', 'https://api'] });
    judged(token(claims({ aud: ['vault', 'https://api'] })), { config }).toEqual(web);
    judged(token(claims({ aud: ['vault', 'ci', 'db', 'api'] })), { config }).toEqual(web);
  });

  it('aud can be one text, and whole texts are compared (rule 15)', () => {
    judged(token(claims({ aud: 'api' })), { why: 'for api' }).toEqual(web);
    const others = ['api2', 'ap', 'API', 'vault api', 'vault,api', 'kubernetes'];
    expectOfAll(
      wrong,
      others.map((aud) => [token(claims({ aud })), `for '${aud}'`]),
    );
  });

  it('an issuer is not one of our audiences (rule 15)', () => {
    judged(token(claims({ aud: ['https://api'] })), { why: 'our only audience is api' }).toBe(
      wrong,
    );
  });

  it('an apiserver without names takes no token for others (rule 15)', () => {
    const config = tokensOf(shop, { audiences: [] });
    judged(token(claims({ aud: ['vault'] })), { config }).toBe(wrong);
  });

  it('a token that names no audience is meant for us (rule 15)', () => {
    judged(token(claims({ aud: [] })), { why: 'an empty list' }).toEqual(web);
    judged(token(claims()), { why: 'no aud' }).toEqual(web);
  });
}
