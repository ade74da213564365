import { type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { ApiError } from 'course/kit';
import type { ProxyConnection } from '../../kubernetes/http/pod-connection.ts';
import { startTls } from '../../runtime/network/start-tls.ts';
import { rewriteLink, rewriteLinks } from './rewrite-links.ts';

/** Headers that are meant only for the apiserver and must not reach the Pod. */
const strippedHeaders = ['authorization', 'connection', 'host', 'transfer-encoding', 'upgrade'];

/**
 * Proxies a request to a Pod and streams the response back. Rejects with a 503 ApiError if the Pod
 * can't be reached.
 */
export async function proxyToPod(
  clientRequest: Pick<IncomingMessage, 'method' | 'headers'> & { readonly body: string },
  response: ServerResponse,
  { address, port, path, prefix, secure }: ProxyConnection,
  dial: (address: string, port: number) => Promise<Duplex>,
): Promise<void> {
  const forwardedHeaders = Object.entries(clientRequest.headers).filter(
    ([name]) => !strippedHeaders.includes(name),
  );
  try {
    const connection = await dial(address, port);
    const socket = secure ? startTls(connection, { rejectUnauthorized: false }) : connection;
    const podResponse = await new Promise<IncomingMessage>((resolve, reject) => {
      const call = request({
        method: clientRequest.method,
        path,
        headers: {
          ...Object.fromEntries(forwardedHeaders),
          host: `${address}:${port}`,
          connection: 'close',
        },
        createConnection: () => socket,
      });
      call.once('response', resolve).once('error', reject);
      response.once('close', () => call.destroy());
      call.end(Buffer.from(clientRequest.body, 'latin1'));
    });
    const { connection: _, 'transfer-encoding': __, ...headers } = podResponse.headers;
    const { location, 'content-type': type = '' } = headers;
    if (location) headers.location = rewriteLink(location, prefix);
    const isHtml = type.startsWith('text/html') && !headers['content-encoding'];
    if (isHtml && clientRequest.method !== 'HEAD') {
      const page = Buffer.from(rewriteLinks(await text(podResponse), prefix));
      response.writeHead(podResponse.statusCode ?? 502, {
        ...headers,
        'content-length': page.length,
      });
      response.end(page);
      return;
    }
    response.writeHead(podResponse.statusCode ?? 502, headers);
    podResponse.once('error', () => response.destroy());
    podResponse.pipe(response);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const message = `error trying to reach service: dial tcp ${address}:${port}: ${reason}`;
    throw new ApiError({ code: 503, reason: 'ServiceUnavailable', message });
  }
}
