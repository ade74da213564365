import { readFileSync } from 'node:fs';
import type { ConnectionOptions } from 'node:tls';
import { containerEnv } from '../container-env.ts';
import { basicAuthorization, type HttpRequest, mergeHeaders } from './http-request.ts';
import type { Options } from './options.ts';

/**
 * The curl options that we support. Those from `globoff` on are no-ops, because they match what our
 * curl always does.
 */
export const curlOptionTable = {
  silent: 's',
  'show-error': 'S',
  verbose: 'v',
  include: 'i',
  head: 'I',
  'dump-header': 'D=',
  output: 'o=',
  'remote-name': 'O',
  'write-out': 'w=',
  fail: 'f',
  'fail-with-body': '',
  location: 'L',
  request: 'X=',
  header: 'H=',
  'user-agent': 'A=',
  user: 'u=',
  data: 'd=',
  'data-raw': '=',
  'data-binary': '=',
  json: '=',
  'max-time': 'm=',
  'connect-timeout': '=',
  retry: '=',
  'retry-delay': '=',
  'retry-connrefused': '',
  'retry-all-errors': '',
  insecure: 'k',
  cacert: '=',
  cert: 'E=',
  key: '=',
  resolve: '=',
  url: '=',
  globoff: 'g',
  disable: 'q',
  ipv4: '4',
  'no-buffer': 'N',
  'no-progress-meter': '',
  'no-keepalive': '',
  'http1.1': '',
  compressed: '',
  noproxy: '=',
};

export type CurlOptions = Options<keyof typeof curlOptionTable>;

/** Builds the request for a URL from the command line. */
export function buildRequest(options: CurlOptions, url: URL, body?: Buffer): HttpRequest {
  const json = options.has('json') ? 'application/json' : undefined;
  const defaultHeaders = Object.entries({
    Host: url.host,
    Authorization: basicAuthorization(url, options.get('user')),
    'User-Agent': options.get('user-agent') ?? 'curl/7.88.1',
    Accept: json ?? '*/*',
    'Content-Length': body ? String(body.length) : '',
    'Content-Type': body ? (json ?? 'application/x-www-form-urlencoded') : '',
  });
  const method = options.get('request') ?? (options.has('head') ? 'HEAD' : body ? 'POST' : 'GET');
  return { method, url, headers: mergeHeaders(defaultHeaders, options.all('header')), body };
}

/**
 * Builds the request that follows a redirect. Credentials aren't sent to another host, and only 307
 * and 308 resend the body.
 */
export function buildRedirectRequest(
  options: CurlOptions,
  previous: HttpRequest,
  url: URL,
  status: number,
): HttpRequest {
  const request = buildRequest(options, url, status >= 307 ? previous.body : undefined);
  const isSameHost = url.host === previous.url.host;
  const wasSent = (name: string) => previous.headers.some(([each]) => each === name);
  const headers = request.headers.filter(
    ([name]) => !/^(host|authorization|cookie)$/i.test(name) || (isSameHost && wasSent(name)),
  );
  return { ...request, headers: isSameHost ? headers : [['Host', url.host], ...headers] };
}

/** Builds the body from the data options. `@file` reads a file and `@-` reads stdin. */
export function readBody(options: CurlOptions): Buffer | undefined {
  const read = (value: string) =>
    value[0] === '@' ? readFileSync(value === '@-' ? 0 : value.slice(1)) : Buffer.from(value);
  const stripNewlines = (value: string) =>
    Buffer.from(value[0] === '@' ? String(read(value)).replace(/[\r\n]/g, '') : value);
  const parts = [
    ...options.all('data').map(stripNewlines),
    ...options.all('data-raw').map((value) => Buffer.from(value)),
    ...[...options.all('data-binary'), ...options.all('json')].map(read),
  ];
  if (parts.length === 0) return undefined;
  return Buffer.concat(parts.flatMap((part) => [Buffer.from('&'), part]).slice(1));
}

/** Loads the CA bundle and the client certificate. Throws if a file is missing. */
export function readTlsOptions(options: CurlOptions): ConnectionOptions {
  const ca = options.get('cacert') ?? containerEnv.CURL_CA_BUNDLE;
  const cert = options.get('cert');
  return {
    rejectUnauthorized: !options.has('insecure'),
    ...(ca && { ca: readFileSync(ca) }),
    ...(cert && { cert: readFileSync(cert), key: readFileSync(options.get('key') ?? cert) }),
  };
}
