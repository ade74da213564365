import { createPrivateKey, X509Certificate } from 'node:crypto';
import { isIssuedBy, parseCertificate } from 'course/kit';
import { createAuthority, type KeyAndCertificate } from './authority.ts';

/** The mutual TLS credentials of etcd and its clients, all in PEM. The private keys are secret. */
export interface EtcdCertificates {
  /**
   * As in real clusters, etcd has its own CA, so a certificate for the apiserver isn't accepted
   * here.
   */
  readonly authority: string;
  readonly server: KeyAndCertificate;
  readonly client: KeyAndCertificate;
}

const hourMs = 3_600_000;
const tenYearsMs = 10 * 365 * 24 * hourMs;

/** Creates etcd's credentials, valid for ten years. `now` is Unix time in milliseconds. */
export function createEtcdCertificates(now: number): EtcdCertificates {
  const validity = { notBefore: now - hourMs, notAfter: now + tenYearsMs };
  const { certificate: authority, issue } = createAuthority('etcd-ca', validity);
  return {
    authority,
    server: issue({ commonName: 'etcd', use: 'server', hosts: ['127.0.0.1', 'localhost'] }),
    client: issue({ commonName: 'etcdctl', use: 'client' }),
  };
}

/**
 * Returns true if the certificates match their keys and CA, and are valid at `now`. Throws if a
 * certificate or key can't be parsed.
 */
export function areEtcdCertificatesValid(
  { authority, server, client }: EtcdCertificates,
  now: number,
): boolean {
  return [server, client].every(({ certificate, key }) => {
    const { notBefore, notAfter } = parseCertificate(certificate);
    const isValid = notBefore <= now && now < notAfter && isIssuedBy(certificate, authority);
    return isValid && new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key));
  });
}
