import { type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { ApiError } from 'course/kit';
import type { ProxyConnection } from '../../kubernetes/http/pod-connection.ts';
import { startTls } from '../../runtime/network/start-tls.ts';
import { rewriteLink, rewriteLinks } from './rewrite-links.ts';

/** They are between the client and the apiserver: nobody behind it may see them. */
const hidden = ['authorization', 'connection', 'host', 'transfer-encoding', 'upgrade'];

/** Asks a Pod for what a client wants, and hands the answer back as it comes. Rejects when nobody answers. */
export async function relayPage(
  asked: Pick<IncomingMessage, 'method' | 'headers'> & { readonly body: string },
  response: ServerResponse,
  { address, port, path, prefix, secure }: ProxyConnection,
  dial: (address: string, port: number) => Promise<Duplex>,
): Promise<void> {
  const kept = Object.entries(asked.headers).filter(([name]) => !hidden.includes(name));
  try {
    const plain = await dial(address, port);
    const socket = secure ? startTls(plain, { rejectUnauthorized: false }) : plain;
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      const call = request({
        method: asked.method,
        path,
        headers: { ...Object.fromEntries(kept), host: `${address}:${port}`, connection: 'close' },
        createConnection: () => socket,
      });
      call.once('response', resolve).once('error', reject);
      response.once('close', () => call.destroy());
      call.end(Buffer.from(asked.body, 'latin1'));
    });
    const { connection: _, 'transfer-encoding': __, ...headers } = answer.headers;
    const { location, 'content-type': type = '' } = headers;
    if (location) headers.location = rewriteLink(location, prefix);
    const isPage = type.startsWith('text/html') && !headers['content-encoding'];
    if (isPage && asked.method !== 'HEAD') {
      const page = Buffer.from(rewriteLinks(await text(answer), prefix));
      response.writeHead(answer.statusCode ?? 502, { ...headers, 'content-length': page.length });
      response.end(page);
      return;
    }
    response.writeHead(answer.statusCode ?? 502, headers);
    answer.once('error', () => response.destroy());
    answer.pipe(response);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    const message = `error trying to reach service: dial tcp ${address}:${port}: ${why}`;
    throw new ApiError({ code: 503, reason: 'ServiceUnavailable', message });
  }
}
