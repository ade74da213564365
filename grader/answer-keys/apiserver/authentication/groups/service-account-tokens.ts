import { expect, it } from 'vitest';
import { publicKeys, signedWithPublicKey, token, unsigned } from '../tokens.ts';
import {
  bootstrapToken,
  claims,
  lookupIn,
  now,
  nowSeconds,
  shop,
  tokensOf,
  web,
} from '../world.ts';
import { expectOfAll, judged } from './judged.ts';
import { unavailable, wrong } from './words.ts';

/** Rules 11 to 13. */
export function serviceAccountTokens(): void {
  const pod = { pod: { name: 'p', uid: 'u2' } };
  const { old } = publicKeys;

  it("returns the service account's user and groups (rule 13)", () => {
    judged(token(claims())).toEqual(web);
  });

  it("returns undefined for a string that isn't a JWT (rule 11)", () => {
    const texts = [bootstrapToken, 'x', 'a.b.c', '..'];
    expectOfAll(
      undefined,
      texts.map((text) => [text, JSON.stringify(text)]),
    );
  });

  it("returns undefined for another issuer's token, however invalid it is (rule 11)", () => {
    judged(token(claims({ iss: 'https://other' }))).toBeUndefined();
    judged(token(claims({ iss: undefined })), { why: 'no issuer' }).toBeUndefined();
    for (const iss of ['https://api.example', 'https://ap', 'https://api/'])
      judged(token(claims({ iss })), { why: 'an issuer similar to ours' }).toBeUndefined();
    const config = tokensOf(shop, { keys: [publicKeys.old] });
    judged(token(claims({ iss: 'https://other' })), { why: 'not signed', config }).toBeUndefined();
  });

  it('accepts tokens from each of our issuers (rule 11)', () => {
    const config = tokensOf(shop, { issuers: ['https://api', 'https://former'] });
    judged(token(claims({ iss: 'https://former' })), { config }).toEqual(web);
    judged(token(claims({ iss: 'https://api' })), { config }).toEqual(web);
  });

  it('rejects a token that was modified or signed with an unknown key (rule 12)', () => {
    const config = tokensOf(shop, { keys: [publicKeys.old] });
    judged(token(claims(), 'new', {}), { why: 'an unknown key', config }).toBe(wrong);
    const [, , signature] = token(claims()).split('.');
    const raised = unsigned(claims({ exp: nowSeconds + 9e9 }), { alg: 'RS256', kid: 'new' });
    judged(`${raised}.${signature}`, { why: 'a different exp with the old signature' }).toBe(wrong);
  });

  it('rejects a token that claims to be unsigned or to use another algorithm (rule 12)', () => {
    judged(`${unsigned(claims(), { alg: 'none' })}.`, { why: 'alg none' }).toBe(wrong);
    judged(signedWithPublicKey(claims()), { why: 'the public key as a secret' }).toBe(wrong);
  });

  it('accepts a token signed with any of our keys (rule 12)', () => {
    const config = tokensOf(shop, { keys: [publicKeys.new, publicKeys.old] });
    judged(token(claims(), 'old'), { why: 'signed with the second key', config }).toEqual(web);
    const four = tokensOf(shop, { keys: [old, old, publicKeys.new, old] });
    judged(token(claims()), { why: 'signed with the third of four keys', config: four }).toEqual(
      web,
    );
  });

  it('rejects a token once its key is removed, even if no keys are left (rule 12)', () => {
    const text = token(claims(), 'new', {});
    judged(text, { why: 'while the key is ours' }).toEqual(web);
    for (const keys of [[old], []]) {
      const config = tokensOf(shop, { keys });
      judged(text, { why: `with ${keys.length} other keys`, config }).toBe(wrong);
    }
  });

  it('looks nothing up for a token that none of our keys signed (rule 12)', () => {
    const { lookup, asked } = lookupIn(shop);
    const config = tokensOf(shop, { lookup, keys: [publicKeys.old] });
    judged(token(claims({}, pod), 'new', {}), { config }).toBe(wrong);
    expect(asked, 'what was looked up').toEqual([]);
  });

  it('rejects a validly signed token if its account or Pod is gone (rule 13)', () => {
    const { 'pods/shop/p': _, ...withoutPod } = shop;
    const bound = token(claims({}, pod));
    judged(bound).toMatchObject({ name: web.name });
    judged(bound, { why: 'the Pod is gone', config: tokensOf(withoutPod) }).toBe(wrong);
    const ended = { ...shop, 'pods/shop/p': { uid: 'u2', deleted: now - 3_600_000 } };
    judged(bound, { why: 'the Pod was deleted an hour ago', config: tokensOf(ended) }).toBe(wrong);
    const config = tokensOf({ 'serviceaccounts/shop/web': { uid: 'u7' } });
    judged(token(claims()), { why: 'a different account has the same name', config }).toBe(wrong);
  });

  it('propagates a failed lookup instead of calling the token invalid (rules 4 and 13)', () => {
    const config = tokensOf(shop, { lookup: unavailable });
    judged(token(claims()), { why: 'lookup throws an ApiError 503', config }).toBe(
      'throws ApiError 503 ServiceUnavailable',
    );
  });
}
