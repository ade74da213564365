import { findServiceAccount, isSignedBy, readToken } from 'course/kit';
import { expect, it } from 'vitest';
import {
  bootstrapToken,
  claims,
  createLookup,
  type ExistingObjects,
  now,
  outcomeOf,
  shopObjects,
  webUser,
} from '../fixtures.ts';
import { rejected } from '../groups/fake-authenticators.ts';
import { publicKeys, signedWithPublicKey, signToken, unsignedToken } from '../tokens.ts';

/** Tests the provided functions that parse and verify service account tokens. */
export function testServiceAccounts(): void {
  const pod = { pod: { name: 'p', uid: 'u2' } };
  const secret = { secret: { name: 's', uid: 'u3' } };
  const findAccount = (tokenClaims = claims(), existing: ExistingObjects = shopObjects) =>
    outcomeOf(() => findServiceAccount(tokenClaims, createLookup(existing).lookup, now));
  const isSigned = (text: string, ...keys: Parameters<typeof isSignedBy>[0]) =>
    isSignedBy(keys, readToken(text)!);

  it("returns undefined for a string that isn't a JWT", () => {
    const texts = [bootstrapToken, 'x', 'a.b.c', '..', unsignedToken(claims(), {})];
    texts.push(`${signToken(claims())}.x`, `${unsignedToken(null, {})}.`);
    for (const text of texts) expect(readToken(text), JSON.stringify(text)).toBeUndefined();
  });

  it('verifies with the key that kid names, or with any key if there is no kid', () => {
    const { new: current, old } = publicKeys;
    const { kid: _, ...unnamed } = current;
    for (const header of [{}, { kid: '' }, { kid: 'old' }])
      expect(isSigned(signToken(claims(), 'old', header), current, old)).toBe(true);
    for (const kid of ['new', 'lost'])
      expect(isSigned(signToken(claims(), 'old', { kid }), current, old), kid).toBe(false);
    expect(isSigned(signToken(claims(), 'new', {}), unnamed)).toBe(true);
    expect(isSigned(signToken(claims()), unnamed), 'the key has no kid').toBe(false);
  });

  it('rejects unsigned tokens and tokens signed with the public key as an HMAC secret', () => {
    for (const alg of ['none', 'None', undefined])
      expect(isSigned(`${unsignedToken(claims(), { alg })}.`, publicKeys.new)).toBe(false);
    expect(isSigned(signedWithPublicKey(claims()), publicKeys.new)).toBe(false);
  });

  it('returns the service account, with its Pod and the token ID as extra fields', () => {
    expect(findAccount(claims({ jti: 't7' }, pod))).toEqual({
      ...webUser,
      extra: {
        'authentication.kubernetes.io/pod-name': ['p'],
        'authentication.kubernetes.io/pod-uid': ['u2'],
        'authentication.kubernetes.io/credential-id': ['JTI=t7'],
      },
    });
    expect(findAccount(claims({}, secret)), 'a Secret adds no extra fields').toEqual(webUser);
  });

  it('rejects claims without a service account', () => {
    expect(findAccount({ iss: 'https://api' })).toBe(rejected);
    expect(findAccount(claims({ 'kubernetes.io': { namespace: 'shop' } }))).toBe(rejected);
  });

  it.each([
    ['service account', 'serviceaccounts/shop/web', {}],
    ['Pod', 'pods/shop/p', pod],
    ['Secret', 'secrets/shop/s', secret],
  ] as const)('invalidates a token 60 s after its %s is deleted', (_, key, bound) => {
    const { [key]: entry, ...without } = shopObjects;
    const tokenClaims = claims({}, bound);
    const deleted = (ms: number) =>
      findAccount(tokenClaims, { ...shopObjects, [key]: { uid: entry!.uid, deleted: now + ms } });
    expect(deleted(30_000), 'deleted in 30 s').toMatchObject({ name: webUser.name });
    expect(deleted(-60_000), 'deleted 60 s ago').toMatchObject({ name: webUser.name });
    expect(deleted(-61_000), 'deleted 61 s ago').toBe(rejected);
    expect(findAccount(tokenClaims, without), 'it is gone').toBe(rejected);
    expect(findAccount(tokenClaims, { ...shopObjects, [key]: { uid: 'u7' } }), 'recreated').toBe(
      rejected,
    );
    const inOtherNamespace = { ...without, [key.replace('shop', 'default')]: entry! };
    expect(findAccount(tokenClaims, inOtherNamespace), 'in another namespace').toBe(rejected);
  });
}
