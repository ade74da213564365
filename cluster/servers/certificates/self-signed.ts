import { encodePrivateKey, generateKey } from './authority.ts';
import { issueCertificate } from './issue-certificate.ts';

const dayMs = 24 * 3_600_000;

/** Creates a key and a self-signed server certificate that's valid for a year, both in PEM. */
export function createSelfSigned(
  commonName: string,
  host: string,
): { readonly cert: string; readonly key: string } {
  const key = generateKey();
  const validity = { notBefore: Date.now() - dayMs, notAfter: Date.now() + 365 * dayMs };
  const issuer = { commonName, key };
  return {
    cert: issueCertificate({ ...issuer, ...validity, use: 'server', hosts: [host] }, issuer),
    key: encodePrivateKey(key),
  };
}
