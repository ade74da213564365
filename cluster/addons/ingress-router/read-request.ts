import type { IncomingMessage } from 'node:http';
import type { RouteQuery } from '../../kubernetes/components/ingress-router/queries.ts';

/** Headers that are for the next hop only, by RFC 9110, section 7.6.1. Trailers are not passed on, so none are announced. */
const ownHeaders = new Set([
  'connection',
  'keep-alive',
  'proxy-connection',
  'proxy-authorization',
  'te',
  'expect',
  'trailer',
]);

/** What a client asks for. A client that takes the router for a proxy writes the whole URL into its first line. */
export function readRequest({ url = '/', headers }: IncomingMessage): RouteQuery {
  const [, proxied, rest = url] = /^https?:\/\/([^/?]*)(.*)$/is.exec(url) ?? [];
  const path = rest.startsWith('/') ? rest : `/${rest.replace(/^\*$/, '')}`;
  return { host: proxied ?? headers.host ?? '', path };
}

/** The headers as the client wrote them, and whose request it is. */
export function passHeaders({ rawHeaders, headers, socket }: IncomingMessage): string[] {
  const kept = pairs(rawHeaders).filter(([name]) => !ownHeaders.has(name.toLowerCase()));
  const before = headers['x-forwarded-for'];
  const address = socket.remoteAddress ?? '';
  return [
    ...kept.filter(([name]) => !/^x-forwarded-(?:for|host|proto)$/i.test(name)).flat(),
    'X-Forwarded-For',
    before ? `${before}, ${address}` : address,
    'X-Forwarded-Host',
    headers.host ?? '',
    'X-Forwarded-Proto',
    'encrypted' in socket ? 'https' : 'http',
  ];
}

/** Node gives names and values in one list. */
export function pairs(raw: readonly string[]): [string, string][] {
  return Array.from({ length: raw.length / 2 }, (_, i) => [raw[2 * i]!, raw[2 * i + 1]!]);
}
