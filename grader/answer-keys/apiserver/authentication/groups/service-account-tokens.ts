import { expect, it } from 'vitest';
import {
  bootstrapToken,
  claims,
  createLookup,
  createTokenConfig,
  now,
  nowSeconds,
  shopObjects,
  webUser,
} from '../fixtures.ts';
import { publicKeys, signedWithPublicKey, signToken, unsignedToken } from '../tokens.ts';
import { expectAllTokens, expectToken } from './expect-token.ts';
import { rejected, unavailable } from './fake-authenticators.ts';

/**
 * Tests the issuer, signature and bound objects of service account tokens (rules 11 to 13 in the
 * exercise's brief.md). `expectToken` authenticates a token and asserts on the outcome: a user,
 * `rejected`, or undefined if the token isn't ours. `new` and `old` name the two signing keys.
 */
export function testServiceAccountTokens(): void {
  const pod = { pod: { name: 'p', uid: 'u2' } };
  const { old } = publicKeys;

  it("returns the service account's user and groups (rule 13)", () => {
    expectToken(signToken(claims())).toEqual(webUser);
  });

  it("returns undefined for a string that isn't a JWT (rule 11)", () => {
    const texts = [bootstrapToken, 'x', 'a.b.c', '..'];
    expectAllTokens(
      undefined,
      texts.map((text) => [text, JSON.stringify(text)]),
    );
  });

  it("returns undefined for another issuer's token, however invalid it is (rule 11)", () => {
    expectToken(signToken(claims({ iss: 'https://other' }))).toBeUndefined();
    expectToken(signToken(claims({ iss: undefined })), { why: 'no issuer' }).toBeUndefined();
    for (const iss of ['https://api.example', 'https://ap', 'https://api/'])
      expectToken(signToken(claims({ iss })), { why: 'an issuer similar to ours' }).toBeUndefined();
    const config = createTokenConfig(shopObjects, { keys: [publicKeys.old] });
    expectToken(signToken(claims({ iss: 'https://other' })), {
      why: 'not signed',
      config,
    }).toBeUndefined();
  });

  it('accepts tokens from each of our issuers (rule 11)', () => {
    const config = createTokenConfig(shopObjects, { issuers: ['https://api', 'https://former'] });
    expectToken(signToken(claims({ iss: 'https://former' })), { config }).toEqual(webUser);
    expectToken(signToken(claims({ iss: 'https://api' })), { config }).toEqual(webUser);
  });

  it('rejects a token that was modified or signed with an unknown key (rule 12)', () => {
    const config = createTokenConfig(shopObjects, { keys: [publicKeys.old] });
    expectToken(signToken(claims(), 'new', {}), { why: 'an unknown key', config }).toBe(rejected);
    const [, , signature] = signToken(claims()).split('.');
    const tampered = unsignedToken(claims({ exp: nowSeconds + 9e9 }), { alg: 'RS256', kid: 'new' });
    expectToken(`${tampered}.${signature}`, { why: 'a different exp with the old signature' }).toBe(
      rejected,
    );
  });

  it('rejects a token that claims to be unsigned or to use another algorithm (rule 12)', () => {
    expectToken(`${unsignedToken(claims(), { alg: 'none' })}.`, { why: 'alg none' }).toBe(rejected);
    expectToken(signedWithPublicKey(claims()), { why: 'the public key as a secret' }).toBe(
      rejected,
    );
  });

  it('accepts a token signed with any of our keys (rule 12)', () => {
    const config = createTokenConfig(shopObjects, { keys: [publicKeys.new, publicKeys.old] });
    expectToken(signToken(claims(), 'old'), { why: 'signed with the second key', config }).toEqual(
      webUser,
    );
    const four = createTokenConfig(shopObjects, { keys: [old, old, publicKeys.new, old] });
    expectToken(signToken(claims()), {
      why: 'signed with the third of four keys',
      config: four,
    }).toEqual(webUser);
  });

  it('rejects a token once its key is removed, even if no keys are left (rule 12)', () => {
    const text = signToken(claims(), 'new', {});
    expectToken(text, { why: 'while the key is ours' }).toEqual(webUser);
    for (const keys of [[old], []]) {
      const config = createTokenConfig(shopObjects, { keys });
      expectToken(text, { why: `with ${keys.length} other keys`, config }).toBe(rejected);
    }
  });

  it('looks nothing up for a token that none of our keys signed (rule 12)', () => {
    const { lookup, lookups } = createLookup(shopObjects);
    const config = createTokenConfig(shopObjects, { lookup, keys: [publicKeys.old] });
    expectToken(signToken(claims({}, pod), 'new', {}), { config }).toBe(rejected);
    expect(lookups, 'what was looked up').toEqual([]);
  });

  it('rejects a validly signed token if its account or Pod is gone (rule 13)', () => {
    const { 'pods/shop/p': _, ...withoutPod } = shopObjects;
    const bound = signToken(claims({}, pod));
    expectToken(bound).toMatchObject({ name: webUser.name });
    expectToken(bound, { why: 'the Pod is gone', config: createTokenConfig(withoutPod) }).toBe(
      rejected,
    );
    const withDeletedPod = {
      ...shopObjects,
      'pods/shop/p': { uid: 'u2', deleted: now - 3_600_000 },
    };
    expectToken(bound, {
      why: 'the Pod was deleted an hour ago',
      config: createTokenConfig(withDeletedPod),
    }).toBe(rejected);
    const config = createTokenConfig({ 'serviceaccounts/shop/web': { uid: 'u7' } });
    expectToken(signToken(claims()), { why: 'a different account has the same name', config }).toBe(
      rejected,
    );
  });

  it('propagates a failed lookup instead of calling the token invalid (rules 4 and 13)', () => {
    const config = createTokenConfig(shopObjects, { lookup: unavailable });
    expectToken(signToken(claims()), { why: 'lookup throws an ApiError 503', config }).toBe(
      'throws ApiError 503 ServiceUnavailable',
    );
  });
}
