import { authenticateCertificate, hex, parseCertificate, sha256 } from 'course/kit';
import { expect, it } from 'vitest';
import * as certificates from '../certificates.ts';
import { now, outcomeOf } from '../fixtures.ts';
import { noCredentials, rejected } from '../groups/fake-authenticators.ts';

/** Tests the provided authenticator for X.509 client certificates. */
export function testClientCertificates(): void {
  const { ann, authority, forged, formerAuthority, impostor, nameless, node, plain, server } =
    certificates;

  const authenticateWith = (clientCertificate: string, authorities = [authority], at = now) =>
    outcomeOf(() => authenticateCertificate(authorities, { headers: {}, clientCertificate }, at));
  const at = (time: string) => Date.parse(time);
  const expectedUser = (name: string, groups: string[], pem: string) => {
    const fingerprint = `X509SHA256=${hex(sha256(parseCertificate(pem).raw))}`;
    const extra = { 'authentication.kubernetes.io/credential-id': [fingerprint] };
    return { name, uid: '', groups, extra };
  };

  it('uses the common name as the user name and the organizations as groups', () => {
    expect(authenticateWith(ann)).toEqual(expectedUser('ann', ['dev', 'ops'], ann));
  });

  it('returns no groups for a certificate without organizations', () => {
    expect(authenticateWith(plain)).toEqual(expectedUser('plain', [], plain));
  });

  it('returns undefined for a request without a certificate', () => {
    expect(authenticateCertificate([authority], noCredentials, now)).toBeUndefined();
  });

  it('returns undefined if no authorities are configured', () => {
    expect(authenticateWith(ann, [])).toBeUndefined();
    expect(authenticateWith(ann, [], at('2030-01-01T00:00:00Z')), 'an expired one').toBeUndefined();
  });

  it("verifies the issuer's signature, not just its name", () => {
    expect(authenticateWith(forged), 'issued by another CA with the same name').toBe(rejected);
    expect(authenticateWith(ann, [impostor])).toBe(rejected);
  });

  it('accepts a certificate from any of the authorities', () => {
    expect(authenticateWith(ann, [impostor, authority])).toEqual(
      expectedUser('ann', ['dev', 'ops'], ann),
    );
    expect(authenticateWith(forged, [authority, impostor])).toMatchObject({
      groups: ['system:masters'],
    });
  });

  it('includes both ends of the validity period', () => {
    const first = at('2025-02-01T00:00:00Z');
    const last = at('2026-02-01T00:00:00Z');
    expect(authenticateWith(ann, [authority], first - 1), 'one millisecond early').toBe(rejected);
    expect(authenticateWith(ann, [authority], first), 'the first').toMatchObject({ name: 'ann' });
    expect(authenticateWith(ann, [authority], last), 'the last').toMatchObject({ name: 'ann' });
    expect(authenticateWith(ann, [authority], last + 1), 'one millisecond late').toBe(rejected);
  });

  it('rejects a certificate whose authority has expired', () => {
    const last = at('2025-06-01T00:00:00Z');
    expect(authenticateWith(ann, [formerAuthority], last), 'its last millisecond').toMatchObject({
      name: 'ann',
    });
    expect(authenticateWith(ann, [formerAuthority], last + 1)).toBe(rejected);
    expect(
      authenticateWith(ann, [formerAuthority, authority], last + 1),
      'along with a valid authority',
    ).toMatchObject({
      name: 'ann',
    });
  });

  it('requires client auth if the certificate has an extended key usage', () => {
    expect(authenticateWith(server), 'for servers only').toBe(rejected);
    expect(authenticateWith(node), 'for servers and clients').toMatchObject({
      name: 'system:node:n1',
    });
    expect(authenticateWith(plain), 'not limited').toMatchObject({ name: 'plain' });
  });

  it('returns undefined for a certificate without a common name, but still verifies it', () => {
    expect(authenticateWith(nameless)).toBeUndefined();
    expect(authenticateWith(nameless, [impostor])).toBe(rejected);
  });
}
