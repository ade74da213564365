import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createSecureContext, type SecureContext, type TlsOptions } from 'node:tls';
import type { CertificateResult } from '../../kubernetes/components/ingress-router/queries.ts';
import { createSelfSigned } from '../../servers/certificates/self-signed.ts';

/**
 * Creates TLS options that look up the host's certificate on every handshake. Without a usable one,
 * the client gets a self-signed default.
 */
export function createTlsOptions(
  findCertificate: (serverName: string) => Promise<CertificateResult>,
): TlsOptions {
  return {
    ...createSelfSigned('Default certificate of the Ingress router', 'ingress.local'),
    SNICallback(serverName, callback) {
      void findCertificate(serverName)
        .then(toSecureContext)
        .catch(() => undefined)
        .then((context) => callback(null, context));
    },
  };
}

function toSecureContext(secret: CertificateResult): SecureContext | undefined {
  if (!secret) return undefined;
  const cert = atob(secret.certificate);
  const key = atob(secret.key);
  // OpenSSL accepts a key for a different algorithm and only fails during the handshake, so check
  // the pair here.
  const keyMatches = new X509Certificate(cert).checkPrivateKey(createPrivateKey(key));
  return keyMatches ? createSecureContext({ cert, key }) : undefined;
}
