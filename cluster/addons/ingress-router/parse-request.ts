import type { IncomingMessage } from 'node:http';
import type { RouteQuery } from '../../kubernetes/components/ingress-router/queries.ts';

/**
 * Hop-by-hop headers (RFC 9110, section 7.6.1). `Trailer` is dropped too, because trailers aren't
 * forwarded.
 */
const hopByHopHeaders = new Set([
  'connection',
  'keep-alive',
  'proxy-connection',
  'proxy-authorization',
  'te',
  'expect',
  'trailer',
]);

/**
 * Extracts the host and path of a request. A client that uses the router as a proxy puts the full
 * URL in the request line.
 */
export function parseRequestTarget({ url = '/', headers }: IncomingMessage): RouteQuery {
  const [, absoluteHost, rest = url] = /^https?:\/\/([^/?]*)(.*)$/is.exec(url) ?? [];
  const path = rest.startsWith('/') ? rest : `/${rest.replace(/^\*$/, '')}`;
  return { host: absoluteHost ?? headers.host ?? '', path };
}

/**
 * Returns the headers to send to the Pod: the client's own, minus hop-by-hop headers, plus
 * `X-Forwarded-*`.
 */
export function getForwardedHeaders({ rawHeaders, headers, socket }: IncomingMessage): string[] {
  const endToEnd = toHeaderPairs(rawHeaders).filter(
    ([name]) => !hopByHopHeaders.has(name.toLowerCase()),
  );
  const forwardedFor = headers['x-forwarded-for'];
  const address = socket.remoteAddress ?? '';
  return [
    ...endToEnd.filter(([name]) => !/^x-forwarded-(?:for|host|proto)$/i.test(name)).flat(),
    'X-Forwarded-For',
    forwardedFor ? `${forwardedFor}, ${address}` : address,
    'X-Forwarded-Host',
    headers.host ?? '',
    'X-Forwarded-Proto',
    'encrypted' in socket ? 'https' : 'http',
  ];
}

/** Splits Node's flat `rawHeaders` array into name-value pairs. */
export function toHeaderPairs(raw: readonly string[]): [string, string][] {
  return Array.from({ length: raw.length / 2 }, (_, i) => [raw[2 * i]!, raw[2 * i + 1]!]);
}
