import { createPrivateKey, X509Certificate } from 'node:crypto';
import { isIssuedBy, parseCertificate } from 'course/kit';
import { createAuthority, type KeyAndCertificate } from './authority.ts';

/** With what etcd and its clients prove to each other who they are. All PEM text; the keys are secrets. */
export interface EtcdCertificates {
  /** Etcd has an authority of its own, as in real clusters: with a certificate for the apiserver, nobody gets in here. */
  readonly authority: string;
  readonly server: KeyAndCertificate;
  readonly client: KeyAndCertificate;
}

const hour = 3_600_000;
const tenYears = 10 * 365 * 24 * hour;

/** Makes what the etcd of a cluster needs. `now` is in milliseconds since 1970; it all is valid for ten years. */
export function makeEtcdCertificates(now: number): EtcdCertificates {
  const valid = { notBefore: now - hour, notAfter: now + tenYears };
  const { certificate: authority, issue } = createAuthority('etcd-ca', valid);
  return {
    authority,
    server: issue({ commonName: 'etcd', use: 'server', hosts: ['127.0.0.1', 'localhost'] }),
    client: issue({ commonName: 'etcdctl', use: 'client' }),
  };
}

/** Whether they belong together and are valid at this time. Throws Error for text that is no certificate or key. */
export function areValid({ authority, server, client }: EtcdCertificates, now: number): boolean {
  return [server, client].every(({ certificate, key }) => {
    const { notBefore, notAfter } = parseCertificate(certificate);
    const isValid = notBefore <= now && now < notAfter && isIssuedBy(certificate, authority);
    return isValid && new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key));
  });
}
