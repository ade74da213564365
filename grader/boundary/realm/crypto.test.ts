import * as crypto from 'node:crypto';
import { rootCertificates } from 'node:tls';
import { describe, expect, it } from 'vitest';
import * as lazyCrypto from './crypto.ts';

describe('the lazily loaded crypto module', () => {
  it('hashes like node:crypto', () => {
    const digest = ({ createHash, createHmac }: typeof crypto | typeof lazyCrypto) => [
      createHash('sha256').update('a').digest('hex'),
      createHmac('sha256', 'key').update('a').digest('hex'),
    ];
    expect(digest(lazyCrypto)).toEqual(digest(crypto));
  });

  it('verifies signatures like node:crypto', () => {
    const { publicKey, privateKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const signature = crypto.sign('sha256', Buffer.from('a'), privateKey);
    const key = lazyCrypto.createPublicKey(publicKey.export({ type: 'spki', format: 'pem' }));
    expect(lazyCrypto.verify('sha256', Buffer.from('a'), key, signature)).toBe(true);
    expect(lazyCrypto.verify('sha256', Buffer.from('b'), key, signature)).toBe(false);
  });

  it('signs like node:crypto', () => {
    const { publicKey, privateKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' });
    const signature = lazyCrypto.sign('sha256', Buffer.from('a'), lazyCrypto.createPrivateKey(pem));
    expect(crypto.verify('sha256', Buffer.from('a'), publicKey, signature)).toBe(true);
  });

  it('parses certificates like node:crypto', () => {
    const [pem] = rootCertificates as [string];
    expect(new lazyCrypto.X509Certificate(pem).subject).toBe(
      new crypto.X509Certificate(pem).subject,
    );
    expect(() => new lazyCrypto.X509Certificate('none')).toThrow();
  });
});
