import { request as httpRequest, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { connectToPeer } from '../outgoing-requests.ts';
import type { Page } from '../site.ts';

/** Where to proxy a request, according to `proxy_pass` and related directives. */
export interface ProxyOptions {
  readonly target: string;
  readonly prefix: string;
  readonly upstreams: ReadonlyMap<string, readonly string[]>;
  readonly headers: readonly (readonly string[])[];
  readonly logError: (message: string) => void;
}

let roundRobinCounter = 0;

/** Forwards a request to an upstream server and returns its response. */
export async function proxyPass(
  request: IncomingMessage,
  { target, prefix, upstreams, headers, logError }: ProxyOptions,
): Promise<Page> {
  const [, authority = '', targetPath = ''] = /^https?:\/\/([^/]+)(.*)$/.exec(target) ?? [];
  const hosts = upstreams.get(authority) ?? [authority];
  const [host = '', port] = hosts[roundRobinCounter++ % hosts.length]!.split(':');
  // If the target has a path, it replaces the location's prefix.
  const { method = 'GET', url = '/' } = request;
  const path = targetPath ? targetPath + url.slice(prefix.length) : url;
  const extraHeaders = Object.fromEntries(headers.map(([key = '', value = '']) => [key, value]));
  const body = await buffer(request);
  const requestHeaders = {
    ...request.headers,
    host: authority,
    connection: 'close',
    ...extraHeaders,
  };
  try {
    const socket = await connectToPeer(host, Number(port ?? 80));
    const response = await new Promise<IncomingMessage>((done, fail) => {
      httpRequest({ createConnection: () => socket, method, path, headers: requestHeaders }, done)
        .once('error', fail)
        .end(body);
    });
    const { 'content-type': type, location } = response.headers;
    return {
      status: response.statusCode ?? 502,
      ...(type && { type }),
      ...(location && { headers: { location } }),
      body: await buffer(response),
    };
  } catch (error) {
    logError(`${(error as Error).message} while connecting to upstream ${target}`);
    return { status: 502, type: 'text/html', body: '<h1>502 Bad Gateway</h1>\n' };
  }
}
