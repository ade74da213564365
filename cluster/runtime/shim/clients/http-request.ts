import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { isIP, type Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { BadUsage, Unsupported } from './options.ts';

/** What is sent to a web server. */
export interface HttpRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: readonly Header[];
  readonly body?: Buffer | undefined;
}

export type Header = readonly [name: string, value: string];

/** Reads a URL, whose `http://` can be left out. Throws BadUsage and Unsupported. */
export function readUrl(word: string): URL {
  const whole = /^\w+:\/\//.test(word) ? word : `http://${word}`;
  if (!URL.canParse(whole)) throw new BadUsage(`"${word}" is not a URL`);
  const url = new URL(whole);
  if (!/^https?:$/.test(url.protocol)) throw new Unsupported(`the protocol ${url.protocol}//`);
  return url;
}

/** The host and port of a URL. */
export function findEndpoint({ hostname, port, protocol }: URL): { host: string; port: number } {
  const usual = protocol === 'https:' ? 443 : 80;
  return { host: hostname.replace(/^\[|\]$/g, ''), port: port ? Number(port) : usual };
}

/** The usual headers, with the lines of people in their place: `Host: shop`. One without a value is left out. */
export function mergeHeaders(usual: readonly Header[], lines: readonly string[]): Header[] {
  const own = lines.flatMap((line): Header[] => {
    const [, name, value = ''] = /^([^:]+):\s*(.*)$/s.exec(line) ?? [];
    return name ? [[name, value.trim()]] : [];
  });
  const isOwn = ([name]: Header) => own.some(([each]) => each.toLowerCase() === name.toLowerCase());
  return [...usual.filter((each) => !isOwn(each)), ...own].filter(([, value]) => value !== '');
}

/** The value of `Authorization` for `user:password`, or for those in a URL; '' if there are none. */
export function basicAuthorization({ username, password }: URL, given?: string): string {
  const login = given ?? (username && decodeURIComponent(`${username}:${password}`));
  return login && `Basic ${Buffer.from(login).toString('base64')}`;
}

/** Begins TLS on a connection if the URL wants it. */
export async function secure(socket: Socket, url: URL, tls: ConnectionOptions): Promise<Socket> {
  if (url.protocol !== 'https:') return socket;
  const { startTls } = await import('../../network/start-tls.ts');
  const { host } = findEndpoint(url);
  const secured = startTls(socket, { ...tls, host, ...(!isIP(host) && { servername: host }) });
  await once(secured, 'secureConnect');
  return secured;
}

/** Sends a request over an open connection, and gives the response as soon as its head has come. */
export function send(socket: Socket, wish: HttpRequest): Promise<IncomingMessage> {
  const { method, url, headers, body } = wish;
  const path = url.pathname + url.search;
  return new Promise((resolve, reject) => {
    const sent = request({ method, path, setHost: false, createConnection: () => socket }, resolve);
    for (const [name, value] of headers) sent.appendHeader(name, value);
    if (!sent.hasHeader('connection')) sent.removeHeader('connection');
    sent.on('error', reject).end(body);
  });
}

/** The status line and the headers of a response, as they came. */
export function listHead(response: IncomingMessage): string[] {
  const { httpVersion, statusCode, statusMessage, rawHeaders } = response;
  const headers = rawHeaders.flatMap((name, i) => (i % 2 ? [] : `${name}: ${rawHeaders[i + 1]}`));
  return [`HTTP/${httpVersion} ${statusCode} ${statusMessage}`, ...headers];
}

/** Where a response redirects to; undefined if it does not. */
export function findRedirect({ statusCode = 0, headers }: IncomingMessage, url: URL) {
  const isRedirect = statusCode >= 300 && statusCode < 400 && headers.location;
  return isRedirect ? new URL(headers.location!, url) : undefined;
}
