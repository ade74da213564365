import { findServiceAccount, isSignedBy, readToken } from 'course/kit';
import { expect, it } from 'vitest';
import { wrong } from '../groups/words.ts';
import { publicKeys, signedWithPublicKey, token, unsigned } from '../tokens.ts';
import {
  bootstrapToken,
  claims,
  type Existing,
  ending,
  lookupIn,
  now,
  shop,
  web,
} from '../world.ts';

export function serviceAccounts(): void {
  const pod = { pod: { name: 'p', uid: 'u2' } };
  const secret = { secret: { name: 's', uid: 'u3' } };
  const finding = (said = claims(), existing: Existing = shop) =>
    ending(() => findServiceAccount(said, lookupIn(existing).lookup, now));
  const isSigned = (text: string, ...keys: Parameters<typeof isSignedBy>[0]) =>
    isSignedBy(keys, readToken(text)!);

  it('a text that is no token is not read', () => {
    const texts = [bootstrapToken, 'x', 'a.b.c', '..', unsigned(claims(), {})];
    texts.push(`${token(claims())}.x`, `${unsigned(null, {})}.`);
    for (const text of texts) expect(readToken(text), JSON.stringify(text)).toBeUndefined();
  });

  it('with a kid only the key of that name will do, without one any', () => {
    const { new: one, old } = publicKeys;
    const { kid: _, ...unnamed } = one;
    for (const header of [{}, { kid: '' }, { kid: 'old' }])
      expect(isSigned(token(claims(), 'old', header), one, old)).toBe(true);
    for (const kid of ['new', 'lost'])
      expect(isSigned(token(claims(), 'old', { kid }), one, old), kid).toBe(false);
    expect(isSigned(token(claims(), 'new', {}), unnamed)).toBe(true);
    expect(isSigned(token(claims()), unnamed), 'the key has no kid').toBe(false);
  });

  it('no signature is none, and a public key is no shared secret', () => {
    for (const alg of ['none', 'None', undefined])
      expect(isSigned(`${unsigned(claims(), { alg })}.`, publicKeys.new)).toBe(false);
    expect(isSigned(signedWithPublicKey(claims()), publicKeys.new)).toBe(false);
  });

  it('names the service account, its Pod and the id of the token', () => {
    expect(finding(claims({ jti: 't7' }, pod))).toEqual({
      ...web,
      extra: {
        'authentication.kubernetes.io/pod-name': ['p'],
        'authentication.kubernetes.io/pod-uid': ['u2'],
        'authentication.kubernetes.io/credential-id': ['JTI=t7'],
      },
    });
    expect(finding(claims({}, secret)), 'nothing of a Secret').toEqual(web);
  });

  it('claims without a service account are wrong', () => {
    expect(finding({ iss: 'https://api' })).toBe(wrong);
    expect(finding(claims({ 'kubernetes.io': { namespace: 'shop' } }))).toBe(wrong);
  });

  it.each([
    ['service account', 'serviceaccounts/shop/web', {}],
    ['Pod', 'pods/shop/p', pod],
    ['Secret', 'secrets/shop/s', secret],
  ] as const)('a token ends with its %s, 60 s later', (_, key, bound) => {
    const { [key]: it, ...without } = shop;
    const said = claims({}, bound);
    const deleted = (ms: number) =>
      finding(said, { ...shop, [key]: { uid: it!.uid, deleted: now + ms } });
    expect(deleted(30_000), 'deleted in 30 s').toMatchObject({ name: web.name });
    expect(deleted(-60_000), 'deleted 60 s ago').toMatchObject({ name: web.name });
    expect(deleted(-61_000), 'deleted 61 s ago').toBe(wrong);
    expect(finding(said, without), 'it is gone').toBe(wrong);
    expect(finding(said, { ...shop, [key]: { uid: 'u7' } }), 'made anew').toBe(wrong);
    const elsewhere = { ...without, [key.replace('shop', 'default')]: it! };
    expect(finding(said, elsewhere), 'elsewhere').toBe(wrong);
  });
}
