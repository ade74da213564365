import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { isIP, type Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { UnsupportedError, UsageError } from './options.ts';

export interface HttpRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: readonly Header[];
  readonly body?: Buffer | undefined;
}

export type Header = readonly [name: string, value: string];

/** Parses a URL, in which `http://` is optional. Throws UsageError or UnsupportedError. */
export function parseUrl(text: string): URL {
  const fullUrl = /^\w+:\/\//.test(text) ? text : `http://${text}`;
  if (!URL.canParse(fullUrl)) throw new UsageError(`"${text}" is not a URL`);
  const url = new URL(fullUrl);
  if (!/^https?:$/.test(url.protocol)) throw new UnsupportedError(`the protocol ${url.protocol}//`);
  return url;
}

/** Returns a URL's host and port. */
export function findEndpoint({ hostname, port, protocol }: URL): { host: string; port: number } {
  const defaultPort = protocol === 'https:' ? 443 : 80;
  return { host: hostname.replace(/^\[|\]$/g, ''), port: port ? Number(port) : defaultPort };
}

/**
 * Overrides the default headers with lines from the user, such as `Host: shop`. Headers with an
 * empty value are removed.
 */
export function mergeHeaders(defaults: readonly Header[], lines: readonly string[]): Header[] {
  const overrides = lines.flatMap((line): Header[] => {
    const [, name, value = ''] = /^([^:]+):\s*(.*)$/s.exec(line) ?? [];
    return name ? [[name, value.trim()]] : [];
  });
  const isOverridden = ([name]: Header) =>
    overrides.some(([each]) => each.toLowerCase() === name.toLowerCase());
  return [...defaults.filter((each) => !isOverridden(each)), ...overrides].filter(
    ([, value]) => value !== '',
  );
}

/**
 * Returns the `Authorization` value for `user:password` or the URL's credentials, or '' if there
 * are none.
 */
export function basicAuthorization({ username, password }: URL, credentials?: string): string {
  const login = credentials ?? (username && decodeURIComponent(`${username}:${password}`));
  return login && `Basic ${Buffer.from(login).toString('base64')}`;
}

/** Starts TLS on the connection if the URL is https. */
export async function upgradeIfHttps(
  socket: Socket,
  url: URL,
  tls: ConnectionOptions,
): Promise<Socket> {
  if (url.protocol !== 'https:') return socket;
  const { startTls } = await import('../../network/start-tls.ts');
  const { host } = findEndpoint(url);
  const secured = startTls(socket, { ...tls, host, ...(!isIP(host) && { servername: host }) });
  await once(secured, 'secureConnect');
  return secured;
}

/** Sends a request over an open connection. Resolves as soon as the response headers arrive. */
export function sendRequest(socket: Socket, httpRequest: HttpRequest): Promise<IncomingMessage> {
  const { method, url, headers, body } = httpRequest;
  const path = url.pathname + url.search;
  return new Promise((resolve, reject) => {
    const sent = request({ method, path, setHost: false, createConnection: () => socket }, resolve);
    for (const [name, value] of headers) sent.appendHeader(name, value);
    if (!sent.hasHeader('connection')) sent.removeHeader('connection');
    sent.on('error', reject).end(body);
  });
}

/** Returns a response's status line and raw headers. */
export function formatResponseHead(response: IncomingMessage): string[] {
  const { httpVersion, statusCode, statusMessage, rawHeaders } = response;
  const headers = rawHeaders.flatMap((name, i) => (i % 2 ? [] : `${name}: ${rawHeaders[i + 1]}`));
  return [`HTTP/${httpVersion} ${statusCode} ${statusMessage}`, ...headers];
}

/** Returns a response's redirect target, if any. */
export function findRedirect({ statusCode = 0, headers }: IncomingMessage, url: URL) {
  const isRedirect = statusCode >= 300 && statusCode < 400 && headers.location;
  return isRedirect ? new URL(headers.location!, url) : undefined;
}
