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

  it('names the service account and its groups (rule 13)', () => {
    judged(token(claims())).toEqual(web);
  });

  it('a text that is no such token is not ours to judge (rule 11)', () => {
    const texts = [bootstrapToken, 'x', 'a.b.c', '..'];
    expectOfAll(
      undefined,
      texts.map((text) => [text, JSON.stringify(text)]),
    );
  });

  it('the token of another issuer is not ours to judge, however wrong it is (rule 11)', () => {
    judged(token(claims({ iss: 'https://other' }))).toBeUndefined();
    judged(token(claims({ iss: undefined })), { why: 'no issuer' }).toBeUndefined();
    for (const iss of ['https://api.example', 'https://ap', 'https://api/'])
      judged(token(claims({ iss })), { why: 'nearly our issuer' }).toBeUndefined();
    const config = tokensOf(shop, { keys: [publicKeys.old] });
    judged(token(claims({ iss: 'https://other' })), { why: 'not signed', config }).toBeUndefined();
  });

  it('each of our issuers is ours (rule 11)', () => {
    const config = tokensOf(shop, { issuers: ['https://api', 'https://former'] });
    judged(token(claims({ iss: 'https://former' })), { config }).toEqual(web);
    judged(token(claims({ iss: 'https://api' })), { config }).toEqual(web);
  });

  it('a token that was changed, or signed with another key, is wrong (rule 12)', () => {
    const config = tokensOf(shop, { keys: [publicKeys.old] });
    judged(token(claims(), 'new', {}), { why: 'an unknown key', config }).toBe(wrong);
    const [, , signature] = token(claims()).split('.');
    const raised = unsigned(claims({ exp: nowSeconds + 9e9 }), { alg: 'RS256', kid: 'new' });
    judged(`${raised}.${signature}`, { why: 'another exp under the old signature' }).toBe(wrong);
  });

  it('a token that says it needs no signature, or another kind, is wrong (rule 12)', () => {
    judged(`${unsigned(claims(), { alg: 'none' })}.`, { why: 'alg none' }).toBe(wrong);
    judged(signedWithPublicKey(claims()), { why: 'the public key as a secret' }).toBe(wrong);
  });

  it('any of our keys will do (rule 12)', () => {
    const config = tokensOf(shop, { keys: [publicKeys.new, publicKeys.old] });
    judged(token(claims(), 'old'), { why: 'signed with the second key', config }).toEqual(web);
    const four = tokensOf(shop, { keys: [old, old, publicKeys.new, old] });
    judged(token(claims()), { why: 'signed with the third of four keys', config: four }).toEqual(
      web,
    );
  });

  it('a key that is no longer ours does not count, nor do no keys at all (rule 12)', () => {
    const text = token(claims(), 'new', {});
    judged(text, { why: 'while the key is ours' }).toEqual(web);
    for (const keys of [[old], []]) {
      const config = tokensOf(shop, { keys });
      judged(text, { why: `with ${keys.length} other keys`, config }).toBe(wrong);
    }
  });

  it('nothing is looked up for a token that none of our keys has signed (rule 12)', () => {
    const { lookup, asked } = lookupIn(shop);
    const config = tokensOf(shop, { lookup, keys: [publicKeys.old] });
    judged(token(claims({}, pod), 'new', {}), { config }).toBe(wrong);
    expect(asked, 'what was looked up').toEqual([]);
  });

  it('a right signature is not enough when the account or the Pod is gone (rule 13)', () => {
    const { 'pods/shop/p': _, ...withoutPod } = shop;
    const bound = token(claims({}, pod));
    judged(bound).toMatchObject({ name: web.name });
    judged(bound, { why: 'the Pod is gone', config: tokensOf(withoutPod) }).toBe(wrong);
    const ended = { ...shop, 'pods/shop/p': { uid: 'u2', deleted: now - 3_600_000 } };
    judged(bound, { why: 'the Pod ended an hour ago', config: tokensOf(ended) }).toBe(wrong);
    const config = tokensOf({ 'serviceaccounts/shop/web': { uid: 'u7' } });
    judged(token(claims()), { why: 'another account has its name', config }).toBe(wrong);
  });

  it('a token is not wrong because lookup cannot find out (rules 4 and 13)', () => {
    const config = tokensOf(shop, { lookup: unavailable });
    judged(token(claims()), { why: 'lookup throws an ApiError 503', config }).toBe(
      'throws ApiError 503 ServiceUnavailable',
    );
  });
}
