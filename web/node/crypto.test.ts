import * as node from 'node:crypto';
import type { PrivateJwk } from 'course/kit';
import { expect, it } from 'vitest';
import {
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  randomUUID,
  sign,
  verify,
} from './crypto.ts';

const texts = [0, 1, 55, 56, 63, 64, 65, 119, 120, 1000].map((length) => 'k'.repeat(length));

it("matches Node's hashes and HMACs around block boundaries", () => {
  for (const text of [...texts, 'größer ✓']) {
    const computeDigests = (crypto: {
      createHash: typeof createHash;
      createHmac: typeof createHmac;
    }) => [
      crypto.createHash('sha256').update(text).update(Buffer.from('!')).digest('hex'),
      crypto.createHmac('sha256', text).update('Pod').digest('base64'),
    ];
    expect(computeDigests({ createHash, createHmac })).toEqual(computeDigests(node as never));
  }
});

it('rejects an unsupported hash algorithm', () => {
  expect(() => createHash('md5')).toThrow('got md5');
});

it('generates version 4 UUIDs', () => {
  expect(randomUUID()).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-8[\da-f]{3}-[\da-f]{12}$/);
});

const pair = node.generateKeyPairSync('ec', { namedCurve: 'P-256' });
const jwk = { key: pair.privateKey.export({ format: 'jwk' }) as PrivateJwk };
const dsaEncoding = 'ieee-p1363';

it("produces signatures that Node accepts, and accepts Node's", () => {
  for (const data of texts.map((text) => Buffer.from(text))) {
    const ours = sign('sha256', data, { key: createPrivateKey(jwk), dsaEncoding });
    expect(node.verify('sha256', data, { key: pair.publicKey, dsaEncoding }, ours)).toBe(true);
    const theirs = node.sign('sha256', data, { key: pair.privateKey, dsaEncoding });
    expect(verify('sha256', data, { key: createPublicKey(jwk), dsaEncoding }, theirs)).toBe(true);
  }
});

it('rejects a signature for other data, and a truncated one', () => {
  const data = Buffer.from('Pod');
  const signature = node.sign('sha256', data, { key: pair.privateKey, dsaEncoding });
  const options = { key: createPublicKey(jwk), dsaEncoding } as const;
  expect(verify('sha256', Buffer.from('Node'), options, signature)).toBe(false);
  expect(verify('sha256', data, options, signature.subarray(1))).toBe(false);
});

it('generates a key that Node can import', () => {
  const key = { ...generateKeyPairSync().privateKey.export() };
  expect(node.createPrivateKey({ key, format: 'jwk' }).export({ format: 'jwk' })).toEqual(key);
});

it('rejects other key types', () => {
  for (const key of ['-----BEGIN PUBLIC KEY-----', { kty: 'RSA', n: 'AQ', e: 'AQAB' }] as const)
    expect(() => createPublicKey({ key })).toThrow('require the installed course');
});
