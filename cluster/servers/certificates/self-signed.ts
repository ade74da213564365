import { encodePrivateKey, generateKey } from './authority.ts';
import { issueCertificate } from './issue-certificate.ts';

const dayMs = 24 * 3_600_000;

/** A new key, and a certificate for a server that is signed with this key and lasts a year. Both are PEM text. */
export function makeSelfSigned(
  commonName: string,
  host: string,
): { readonly cert: string; readonly key: string } {
  const key = generateKey();
  const valid = { notBefore: Date.now() - dayMs, notAfter: Date.now() + 365 * dayMs };
  const issuer = { commonName, key };
  return {
    cert: issueCertificate({ ...issuer, ...valid, use: 'server', hosts: [host] }, issuer),
    key: encodePrivateKey(key),
  };
}
