import { readFileSync } from 'node:fs';
import type { ConnectionOptions } from 'node:tls';
import { basicAuthorization, type HttpRequest, mergeHeaders } from './http-request.ts';
import type { Options } from './options.ts';

/** The options of curl that ours knows. Those from `globoff` on ask for what it does anyway. */
export const curlTable = {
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

export type CurlOptions = Options<keyof typeof curlTable>;

/** What curl sends to the URL that it was given. */
export function makeRequest(options: CurlOptions, url: URL, body?: Buffer): HttpRequest {
  const json = options.has('json') ? 'application/json' : undefined;
  const usual = Object.entries({
    Host: url.host,
    Authorization: basicAuthorization(url, options.get('user')),
    'User-Agent': options.get('user-agent') ?? 'curl/7.88.1',
    Accept: json ?? '*/*',
    'Content-Length': body ? String(body.length) : '',
    'Content-Type': body ? (json ?? 'application/x-www-form-urlencoded') : '',
  });
  const method = options.get('request') ?? (options.has('head') ? 'HEAD' : body ? 'POST' : 'GET');
  return { method, url, headers: mergeHeaders(usual, options.all('header')), body };
}

/** The request that follows a redirect. Another host gets no secrets, and only 307 and 308 get the body again. */
export function redirectRequest(
  options: CurlOptions,
  before: HttpRequest,
  url: URL,
  status: number,
): HttpRequest {
  const request = makeRequest(options, url, status >= 307 ? before.body : undefined);
  const isSame = url.host === before.url.host;
  const had = (name: string) => before.headers.some(([each]) => each === name);
  const others = request.headers.filter(
    ([name]) => !/^(host|authorization|cookie)$/i.test(name) || (isSame && had(name)),
  );
  return { ...request, headers: isSame ? others : [['Host', url.host], ...others] };
}

/** What the options for data say; `@file` and `@-` are read. */
export function readBody(options: CurlOptions): Buffer | undefined {
  const read = (word: string) =>
    word[0] === '@' ? readFileSync(word === '@-' ? 0 : word.slice(1)) : Buffer.from(word);
  const withoutLines = (word: string) =>
    Buffer.from(word[0] === '@' ? String(read(word)).replace(/[\r\n]/g, '') : word);
  const parts = [
    ...options.all('data').map(withoutLines),
    ...options.all('data-raw').map((word) => Buffer.from(word)),
    ...[...options.all('data-binary'), ...options.all('json')].map(read),
  ];
  if (parts.length === 0) return undefined;
  return Buffer.concat(parts.flatMap((part) => [Buffer.from('&'), part]).slice(1));
}

/** Whom curl trusts, and as whom it logs in. Throws if a file is missing. */
export function readTls(options: CurlOptions): ConnectionOptions {
  const [ca, cert] = [options.get('cacert') ?? process.env.CURL_CA_BUNDLE, options.get('cert')];
  return {
    rejectUnauthorized: !options.has('insecure'),
    ...(ca && { ca: readFileSync(ca) }),
    ...(cert && { cert: readFileSync(cert), key: readFileSync(options.get('key') ?? cert) }),
  };
}
