import { createPrivateKey, createPublicKey, sign, X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import {
  clientAuth,
  isIssuedBy,
  parseCertificate,
} from '../../../exercises/kit/crypto/certificate.ts';
import { verifySignature } from '../../../exercises/kit/crypto/signature.ts';
import { holdCertificates, makeCertificates, renewCertificates } from './certificates.ts';

const now = Date.parse('2026-12-01T12:00:00Z');
const year = 365 * 24 * 3_600_000;
const { authority, server, admin, serviceAccounts } = makeCertificates(now);

describe('the certificates of a cluster', () => {
  it('all come from its own authority', () => {
    const another = makeCertificates(now).authority;
    for (const certificate of [server.certificate, admin.certificate, authority]) {
      expect(isIssuedBy(certificate, authority)).toBe(true);
      expect(isIssuedBy(certificate, another)).toBe(false);
    }
  });

  it('are valid at once, for years, and even if the clock is set back', () => {
    const { notBefore, notAfter } = parseCertificate(server.certificate);
    expect([notBefore, notAfter].map((time) => new Date(time).toISOString())).toEqual([
      '2016-12-03T12:00:00.000Z',
      '2036-11-28T12:00:00.000Z',
    ]);
  });

  it.each([
    ['holds', now, true],
    ['has expired', now + 11 * year, false],
    ['expires in a month', now + 10 * year - year / 12, false],
    ['was made when the clock was far ahead', now - 11 * year, false],
  ])('tell whether they must be renewed: one that %s', (_, later, holds) => {
    const made = makeCertificates(now);
    expect(holdCertificates(made, later)).toBe(holds);
    const renewed = renewCertificates(made, later);
    expect(holdCertificates(renewed, later)).toBe(true);
    expect(renewed.serviceAccounts).toEqual(made.serviceAccounts);
  });

  it('can be made after 2050', () => {
    const { notAfter } = parseCertificate(makeCertificates(Date.parse('2051-02-03')).authority);
    expect(new Date(notAfter).getUTCFullYear()).toBe(2061);
  });

  it('name the admin, whose group may do anything', () => {
    expect(parseCertificate(admin.certificate)).toMatchObject({
      commonName: 'admin',
      organizations: ['system:masters'],
      isAuthority: false,
      extendedKeyUsage: [clientAuth],
    });
  });

  it.each(['127.0.0.1', 'localhost', 'kubernetes.default.svc'])('let the server be %s', (host) => {
    const certificate = new X509Certificate(server.certificate);
    expect(/^\d/.test(host) ? certificate.checkIP(host) : certificate.checkHost(host)).toBe(host);
    expect(certificate.checkHost('example.com')).toBeUndefined();
  });

  it('have the keys that belong to them', () => {
    for (const { certificate, key } of [server, admin])
      expect(new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key))).toBe(true);
  });

  it('are each one of a kind, so that browsers do not mix them up', () => {
    const serials = [authority, server.certificate, admin.certificate].map(
      (pem) => new X509Certificate(pem).serialNumber,
    );
    expect(new Set(serials).size).toBe(3);
  });
});

it('tokens of ServiceAccounts can be signed and checked', () => {
  const key = { key: serviceAccounts.privateKey, dsaEncoding: 'ieee-p1363' } as const;
  const signature = sign('sha256', Buffer.from('a.b'), key);
  expect(verifySignature('ES256', serviceAccounts.publicKey, 'a.b', signature)).toBe(true);
  expect(verifySignature('ES256', serviceAccounts.publicKey, 'a.c', signature)).toBe(false);
  expect(createPublicKey(serviceAccounts.publicKey).asymmetricKeyType).toBe('ec');
});
