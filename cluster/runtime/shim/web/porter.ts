import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { encodePrivateKey, generateKey } from '../../../servers/certificates/authority.ts';
import { issueCertificate } from '../../../servers/certificates/issue-certificate.ts';
import { containerEnv } from '../container-env.ts';
import { getListenAddresses } from './serve-site.ts';
import type { WebOptions } from './serve-web.ts';

type PorterOptions = Pick<WebOptions, 'image' | 'hosts' | 'sockets'>;

/**
 * Implements `agnhost porter`, which serves the value of `SERVE_PORT_80` on port 80, and of
 * `SERVE_TLS_PORT_443` over HTTPS. With `asJson`, the response is JSON and includes the request
 * method. Upstream: kubernetes test/images/agnhost/porter/porter.go.
 */
export function servePorts(options: PorterOptions, asJson: boolean): void {
  for (const [name, value = ''] of Object.entries(containerEnv)) {
    const [, secure, port] = /^SERVE_(?:(TLS)_|TCP_)?PORT_(\d+)$/.exec(name) ?? [];
    if (!port) continue;
    const handler: RequestListener = ({ method }, response) => {
      if (asJson) response.setHeader('content-type', 'application/json');
      else response.setHeader('content-type', value.includes('<') ? 'text/html' : 'text/plain');
      response.end(asJson ? JSON.stringify({ Method: method, Body: value }) : value);
    };
    for (const address of getListenAddresses({ ...options, ports: [Number(port)] })) {
      const server = secure
        ? createSecureServer(createSelfSignedCertificate(), handler)
        : createServer(handler);
      server.listen(address);
    }
  }
}

/** A self-signed certificate is enough, because clients have no CA to verify it against. */
function createSelfSignedCertificate(): { readonly cert: string; readonly key: string } {
  const key = generateKey();
  const issuer = { commonName: 'localhost', key };
  const validity = { notBefore: Date.now() - 3_600_000, notAfter: Date.now() + 365 * 86_400_000 };
  const request = {
    ...issuer,
    ...validity,
    use: 'server',
    hosts: ['localhost', '127.0.0.1'],
  } as const;
  return { cert: issueCertificate(request, issuer), key: encodePrivateKey(key) };
}
