import { expect, it } from 'vitest';
import {
  bootstrapToken,
  claims,
  createLookup,
  createTokenConfig,
  expectOutcome,
  now,
  nowSeconds,
  shopObjects,
  webUser,
} from '../fixtures.ts';
import { publicKeys, signedWithPublicKey, signToken, unsignedToken } from '../tokens.ts';
import { authenticateToken, expectAllTokens, expectToken } from './expect-token.ts';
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
    const note =
      'The token is valid: it has our issuer and signature. It has no exp, nbf or iat, which rule 14 allows, and no aud, which rule 15 allows.';
    try {
      const found = authenticateToken(signToken(claims()));
      expectOutcome(found, `${found ? 'Rule 13' : 'Rules 11 and 13'}: ${note}`).toEqual(webUser);
    } catch (cause) {
      if ((cause as Error).name !== 'CredentialError') throw cause;
      // Any of the checks may be at fault, so pass on the cause to show the line that threw.
      const message = `Rule 13: ${note} Your code must accept it, but threw a CredentialError.`;
      throw Object.assign(new Error(message, { cause }), { name: 'AssertionError' });
    }
  });

  it("returns undefined for a string that isn't a JWT (rule 11)", () => {
    const texts = [bootstrapToken, 'x', 'a.b.c', '..'];
    expectAllTokens(undefined, texts);
  });

  it("returns undefined for another issuer's token, however invalid it is (rule 11)", () => {
    expectToken(signToken(claims({ iss: 'https://other' })), {
      why: "The issuer isn't ours.",
    }).toBeUndefined();
    expectToken(signToken(claims({ iss: undefined }))).toBeUndefined();
    for (const iss of ['https://api.example', 'https://ap', 'https://api/'])
      expectToken(signToken(claims({ iss })), {
        why: 'Our only issuer is "https://api".',
      }).toBeUndefined();
    const config = createTokenConfig(shopObjects, { keys: [publicKeys.old] });
    expectToken(signToken(claims({ iss: 'https://other' })), {
      why: 'Neither the issuer nor the signing key is ours.',
      config,
    }).toBeUndefined();
  });

  it('accepts tokens from each of our issuers (rule 11)', () => {
    const config = createTokenConfig(shopObjects, { issuers: ['https://api', 'https://former'] });
    expectToken(signToken(claims({ iss: 'https://former' })), {
      why: 'The issuer is the second of our two.',
      config,
    }).toEqual(webUser);
    expectToken(signToken(claims({ iss: 'https://api' })), {
      why: 'The issuer is the first of our two.',
      config,
    }).toEqual(webUser);
  });

  it('rejects a token that was modified or signed with an unknown key (rule 12)', () => {
    const config = createTokenConfig(shopObjects, { keys: [publicKeys.old] });
    expectToken(signToken(claims(), 'new', {}), {
      why: "The signing key isn't one of ours.",
      config,
    }).toBe(rejected);
    const [, , signature] = signToken(claims()).split('.');
    const tampered = unsignedToken(claims({ exp: nowSeconds + 9e9 }), { alg: 'RS256', kid: 'new' });
    expectToken(`${tampered}.${signature}`, {
      why: 'The claims were changed after they were signed.',
    }).toBe(rejected);
  });

  it('rejects a token that claims to be unsigned or to use another algorithm (rule 12)', () => {
    expectToken(`${unsignedToken(claims(), { alg: 'none' })}.`, {
      why: 'There\'s no signature, and the header says alg: "none".',
    }).toBe(rejected);
    expectToken(signedWithPublicKey(claims()), {
      why: 'The signature is forged, with the algorithm HS256.',
    }).toBe(rejected);
  });

  it('accepts a token signed with any of our keys (rule 12)', () => {
    const config = createTokenConfig(shopObjects, { keys: [publicKeys.new, publicKeys.old] });
    expectToken(signToken(claims(), 'old'), {
      why: 'The signing key is the second of our two keys.',
      config,
    }).toEqual(webUser);
    const four = createTokenConfig(shopObjects, { keys: [old, old, publicKeys.new, old] });
    expectToken(signToken(claims()), {
      why: 'The signing key is the third of our four keys.',
      config: four,
    }).toEqual(webUser);
  });

  it('rejects a token once its key is removed, even if no keys are left (rule 12)', () => {
    const text = signToken(claims(), 'new', {});
    expectToken(text, {
      why: "The signing key is ours, though the header doesn't name it.",
    }).toEqual(webUser);
    for (const keys of [[old], []]) {
      const config = createTokenConfig(shopObjects, { keys });
      expectToken(text, { why: 'The signing key is no longer in `keys`.', config }).toBe(rejected);
    }
  });

  it('looks nothing up for a token that none of our keys signed (rule 12)', () => {
    const { lookup, lookups } = createLookup(shopObjects);
    const config = createTokenConfig(shopObjects, { lookup, keys: [publicKeys.old] });
    expectToken(signToken(claims({}, pod), 'new', {}), {
      why: "The signing key isn't one of ours.",
      config,
    }).toBe(rejected);
    expect(
      lookups,
      "The signing key isn't one of ours. Compared: the objects that were looked up",
    ).toEqual([]);
  });

  it('rejects a validly signed token if its account or Pod is gone (rule 13)', () => {
    const { 'pods/shop/p': _, ...withoutPod } = shopObjects;
    const bound = signToken(claims({}, pod));
    expectToken(bound, { why: 'The service account and the Pod both exist.' }).toMatchObject({
      name: webUser.name,
    });
    expectToken(bound, {
      why: "The token's Pod no longer exists.",
      config: createTokenConfig(withoutPod),
    }).toBe(rejected);
    const withDeletedPod = {
      ...shopObjects,
      'pods/shop/p': { uid: 'u2', deleted: now - 3_600_000 },
    };
    expectToken(bound, {
      why: "The token's Pod has a deletionTimestamp an hour before now.",
      config: createTokenConfig(withDeletedPod),
    }).toBe(rejected);
    const config = createTokenConfig({ 'serviceaccounts/shop/web': { uid: 'u7' } });
    expectToken(signToken(claims()), {
      why: 'The service account was recreated, so its uid is u7 instead of u1.',
      config,
    }).toBe(rejected);
  });

  it('propagates a failed lookup instead of calling the token invalid (rules 4 and 13)', () => {
    const config = createTokenConfig(shopObjects, { lookup: unavailable });
    expectToken(signToken(claims()), {
      why: 'Rules 4 and 13: lookup throws an ApiError 503.',
      config,
    }).toBe('throws ApiError 503 ServiceUnavailable');
  });
}
