import { generateKeyPairSync } from 'node:crypto';
import { parseCertificate } from 'course/kit';
import { systemAddresses } from '../../kubernetes/apiserver/system-addresses.ts';
import { planAddresses } from '../../kubernetes/live/addresses.ts';
import { createAuthority, encodePrivateKey, type KeyAndCertificate } from './authority.ts';

/** The credentials of a cluster and its admin, all in PEM. The private keys are secret. */
export interface Certificates {
  /**
   * The certificate of the CA that issued `server` and `admin`. Its key is discarded, so it can't
   * issue any more.
   */
  readonly authority: string;
  readonly server: KeyAndCertificate;
  /** A client certificate with full access. */
  readonly admin: KeyAndCertificate;
  /** The CA that signs CertificateSigningRequests. Older clusters get one when they next start. */
  readonly signer: KeyAndCertificate;
  /** The ES256 key pair for ServiceAccount tokens. */
  readonly serviceAccounts: { readonly publicKey: string; readonly privateKey: string };
}

/** The common name of the CA that signs CertificateSigningRequests. */
export const signerName = 'course-signer';

const dayMs = 24 * 3_600_000;
const tenYearsMs = 10 * 365 * dayMs;
/**
 * Certificates are renewed at startup if they expire within this time, so a cluster can run this
 * long without a restart.
 */
const renewalMarginMs = 90 * dayMs;

/**
 * Creates the credentials for a new cluster. `now` is Unix time in milliseconds. They're valid for
 * ten years in both directions, because the host's clock may be set back.
 */
export function createCertificates(now: number, network = 0): Certificates {
  const { apiserver } = systemAddresses(planAddresses(network).services);
  const validity = { notBefore: now - tenYearsMs, notAfter: now + tenYearsMs };
  const { certificate: authority, issue } = createAuthority('course-ca', validity);
  const tokenKeys = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  return {
    authority,
    server: issue({
      commonName: 'kube-apiserver',
      use: 'server',
      hosts: [
        '127.0.0.1',
        'localhost',
        apiserver,
        'kubernetes',
        'kubernetes.default',
        'kubernetes.default.svc',
        'kubernetes.default.svc.cluster.local',
      ],
    }),
    admin: issue({ commonName: 'admin', organization: 'system:masters', use: 'client' }),
    signer: createSigner(now),
    serviceAccounts: {
      publicKey: tokenKeys.publicKey.export({ type: 'spki', format: 'pem' }).toString(),
      privateKey: encodePrivateKey(tokenKeys.privateKey),
    },
  };
}

/** Creates a CA whose key the cluster keeps. */
export function createSigner(now: number): KeyAndCertificate {
  const validity = { notBefore: now - tenYearsMs, notAfter: now + tenYearsMs };
  const { certificate, key } = createAuthority(signerName, validity);
  return { certificate, key };
}

/**
 * Creates new certificates, but keeps the ServiceAccount key so that existing tokens stay valid.
 */
export function renewCertificates(
  { serviceAccounts }: Certificates,
  now: number,
  network = 0,
): Certificates {
  return { ...createCertificates(now, network), serviceAccounts };
}

/** Returns true if all certificates are valid now and won't expire soon. */
export function areCertificatesValid(
  { authority, server, admin }: Certificates,
  now: number,
): boolean {
  return [authority, server.certificate, admin.certificate].every((certificate) => {
    const { notBefore, notAfter } = parseCertificate(certificate);
    return notBefore <= now && now + renewalMarginMs < notAfter;
  });
}
