import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createSecureContext, type SecureContext, type TlsOptions } from 'node:tls';
import type { CertificateResult } from '../../kubernetes/components/ingress-router/queries.ts';
import { createSelfSigned } from '../../servers/certificates/self-signed.ts';

/** Asks at each handshake for the certificate of the host. If there is none that works, the client gets the default one. */
export function chooseCertificate(
  find: (serverName: string) => Promise<CertificateResult>,
): TlsOptions {
  return {
    ...createSelfSigned('Default certificate of the Ingress router', 'ingress.local'),
    SNICallback(serverName, use) {
      void find(serverName)
        .then(readSecret)
        .catch(() => undefined)
        .then((context) => use(null, context));
    },
  };
}

function readSecret(found: CertificateResult): SecureContext | undefined {
  if (!found) return undefined;
  const [cert, key] = [atob(found.certificate), atob(found.key)];
  // OpenSSL takes a key of another algorithm, and fails only in the handshake.
  const isPair = new X509Certificate(cert).checkPrivateKey(createPrivateKey(key));
  return isPair ? createSecureContext({ cert, key }) : undefined;
}
