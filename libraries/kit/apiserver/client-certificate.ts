import { CredentialError, type Credentials } from '../authentication.ts';
import { clientAuth, isIssuedBy, parseCertificate } from '../crypto/certificate.ts';
import { hex, sha256 } from '../crypto/digest.ts';
import type { User } from '../request.ts';
import { credentialId } from './known-users.ts';

/**
 * Returns a client certificate's user: the common name, with the organizations as groups. Anyone can put any name in a
 * certificate, so one of the trusted `authorities` (PEM) must have signed it.
 * Returns undefined if there is no certificate, authority or common name. Throws CredentialError if it's invalid.
 * Upstream: apiserver pkg/authentication/request/x509/x509.go.
 */
export function authenticateCertificate(
  authorities: readonly string[],
  { clientCertificate }: Credentials,
  now: number,
): User | undefined {
  if (clientCertificate === undefined || authorities.length === 0) return undefined;
  const { commonName, organizations, extendedKeyUsage, raw } = parseCertificate(clientCertificate);
  const isValidIssuer = (authority: string) =>
    isValidAt(authority, now) && isIssuedBy(clientCertificate, authority);
  if (!isValidAt(clientCertificate, now))
    throw new CredentialError(
      `the certificate for "${commonName}" has expired or is not yet valid`,
    );
  if (!authorities.some(isValidIssuer))
    throw new CredentialError(
      `the certificate for "${commonName}" is not signed by a trusted authority`,
    );
  if (extendedKeyUsage && !extendedKeyUsage.includes(clientAuth))
    throw new CredentialError(`the certificate for "${commonName}" is not a client certificate`);
  if (commonName === '') return undefined;
  const extra = { [credentialId]: [`X509SHA256=${hex(sha256(raw))}`] };
  return { name: commonName, uid: '', groups: [...organizations], extra };
}

function isValidAt(pem: string, now: number): boolean {
  const { notBefore, notAfter } = parseCertificate(pem);
  return notBefore <= now && now <= notAfter;
}
