import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { makeKey, writeKey } from '../../../servers/certificates/authority.ts';
import { issueCertificate } from '../../../servers/certificates/issue-certificate.ts';
import { listPlaces } from './serve-site.ts';
import type { WebOptions } from './serve-web.ts';

type Place = Pick<WebOptions, 'image' | 'hosts' | 'sockets'>;

/**
 * Says on each port what a variable wants: `SERVE_PORT_80`, and `SERVE_TLS_PORT_443` over HTTPS. `tellsMethod`: as JSON, with the
 * method that was asked. Upstream: kubernetes test/images/agnhost/porter/porter.go.
 */
export function servePorts(given: Place, tellsMethod: boolean): void {
  for (const [name, value = ''] of Object.entries(process.env)) {
    const [, secure, port] = /^SERVE_(?:(TLS)_|TCP_)?PORT_(\d+)$/.exec(name) ?? [];
    if (!port) continue;
    const answer: RequestListener = ({ method }, response) => {
      if (tellsMethod) response.setHeader('content-type', 'application/json');
      else response.setHeader('content-type', value.includes('<') ? 'text/html' : 'text/plain');
      response.end(tellsMethod ? JSON.stringify({ Method: method, Body: value }) : value);
    };
    for (const place of listPlaces({ ...given, ports: [Number(port)] })) {
      const server = secure ? createSecureServer(makeIdentity(), answer) : createServer(answer);
      server.listen(place);
    }
  }
}

/** Nobody who asks it can know whom to trust. */
function makeIdentity(): { readonly cert: string; readonly key: string } {
  const key = makeKey();
  const issuer = { commonName: 'localhost', key };
  const valid = { notBefore: Date.now() - 3_600_000, notAfter: Date.now() + 365 * 86_400_000 };
  const request = {
    ...issuer,
    ...valid,
    use: 'server',
    hosts: ['localhost', '127.0.0.1'],
  } as const;
  return { cert: issueCertificate(request, issuer), key: writeKey(key) };
}
