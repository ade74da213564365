import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { type CertificateRequest, issueCertificate } from './issue-certificate.ts';

/** A certificate and its private key. */
export interface KeyAndCertificate {
  readonly certificate: string;
  readonly key: string;
}

type Validity = Pick<CertificateRequest, 'notBefore' | 'notAfter'>;

/** A certificate authority. The certificates that it issues share its validity period. */
interface Authority extends KeyAndCertificate {
  issue(request: Omit<CertificateRequest, keyof Validity | 'key'>): KeyAndCertificate;
}

/** Creates a CA with a new key. Every certificate that it issues also gets a new key. */
export function createAuthority(commonName: string, validity: Validity): Authority {
  const issuer = { commonName, key: generateKey() };
  const certify = (request: Omit<CertificateRequest, keyof Validity>) => ({
    certificate: issueCertificate({ ...request, ...validity }, issuer),
    key: encodePrivateKey(request.key),
  });
  return {
    ...certify({ ...issuer, use: 'authority' }),
    issue: (request) => certify({ ...request, key: generateKey() }),
  };
}

/** Generates a private key on the P-256 curve. */
export function generateKey(): KeyObject {
  return generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;
}

/** Encodes a private key as PEM. */
export function encodePrivateKey(key: KeyObject): string {
  return key.export({ type: 'pkcs8', format: 'pem' }).toString();
}
