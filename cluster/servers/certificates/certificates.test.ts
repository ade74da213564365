import { createPrivateKey, createPublicKey, sign, X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import {
  clientAuth,
  isIssuedBy,
  parseCertificate,
} from '../../../libraries/kit/crypto/certificate.ts';
import { verifySignature } from '../../../libraries/kit/crypto/signature.ts';
import { areCertificatesValid, createCertificates, renewCertificates } from './certificates.ts';

const now = Date.parse('2026-12-01T12:00:00Z');
const year = 365 * 24 * 3_600_000;
const { authority, server, admin, serviceAccounts } = createCertificates(now);

describe("a cluster's certificates", () => {
  it("are all issued by the cluster's own CA", () => {
    const another = createCertificates(now).authority;
    for (const certificate of [server.certificate, admin.certificate, authority]) {
      expect(isIssuedBy(certificate, authority)).toBe(true);
      expect(isIssuedBy(certificate, another)).toBe(false);
    }
  });

  it("are valid for ten years before and after they're created", () => {
    const { notBefore, notAfter } = parseCertificate(server.certificate);
    expect([notBefore, notAfter].map((time) => new Date(time).toISOString())).toEqual([
      '2016-12-03T12:00:00.000Z',
      '2036-11-28T12:00:00.000Z',
    ]);
  });

  it.each([
    ['is valid', now, true],
    ['has expired', now + 11 * year, false],
    ['expires in a month', now + 10 * year - year / 12, false],
    ['was created when the clock was far ahead', now - 11 * year, false],
  ])('are checked for renewal: one that %s', (_, later, isValid) => {
    const original = createCertificates(now);
    expect(areCertificatesValid(original, later)).toBe(isValid);
    const renewed = renewCertificates(original, later);
    expect(areCertificatesValid(renewed, later)).toBe(true);
    expect(renewed.serviceAccounts).toEqual(original.serviceAccounts);
  });

  it('can be created after 2050', () => {
    const { notAfter } = parseCertificate(createCertificates(Date.parse('2051-02-03')).authority);
    expect(new Date(notAfter).getUTCFullYear()).toBe(2061);
  });

  it('put the admin in the system:masters group', () => {
    expect(parseCertificate(admin.certificate)).toMatchObject({
      commonName: 'admin',
      organizations: ['system:masters'],
      isAuthority: false,
      extendedKeyUsage: [clientAuth],
    });
  });

  it.each(['127.0.0.1', 'localhost', 'kubernetes.default.svc'])(
    'are valid for the server name %s',
    (host) => {
      const certificate = new X509Certificate(server.certificate);
      expect(/^\d/.test(host) ? certificate.checkIP(host) : certificate.checkHost(host)).toBe(host);
      expect(certificate.checkHost('example.com')).toBeUndefined();
    },
  );

  it('match their private keys', () => {
    for (const { certificate, key } of [server, admin])
      expect(new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key))).toBe(true);
  });

  it("have unique serial numbers, so that browsers don't confuse them", () => {
    const serials = [authority, server.certificate, admin.certificate].map(
      (pem) => new X509Certificate(pem).serialNumber,
    );
    expect(new Set(serials).size).toBe(3);
  });
});

it('signs and verifies ServiceAccount tokens', () => {
  const key = { key: serviceAccounts.privateKey, dsaEncoding: 'ieee-p1363' } as const;
  const signature = sign('sha256', Buffer.from('a.b'), key);
  expect(verifySignature('ES256', serviceAccounts.publicKey, 'a.b', signature)).toBe(true);
  expect(verifySignature('ES256', serviceAccounts.publicKey, 'a.c', signature)).toBe(false);
  expect(createPublicKey(serviceAccounts.publicKey).asymmetricKeyType).toBe('ec');
});
