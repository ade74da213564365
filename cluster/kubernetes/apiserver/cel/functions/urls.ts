import { fail, Typed } from '../values.ts';
import { forEach, type Library, succeeds } from './overload.ts';

type Parts = Readonly<Record<'scheme' | 'host' | 'hostname' | 'port' | 'path' | 'query', string>>;

const urlParts = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?/i;
const getters = {
  getScheme: 'scheme',
  getHost: 'host',
  getHostname: 'hostname',
  getPort: 'port',
  getEscapedPath: 'path',
} as const;

/** Upstream: apiserver pkg/cel/library/urls.go. */
export const urlFunctions: Library = {
  'isURL(string) bool': succeeds(readUrl),
  'url(string) kubernetes.URL': (text: string) =>
    readUrl(text) && new Typed('kubernetes.URL', text),
  ...forEach(Object.entries(getters), ([name, part]) => ({
    [`.${name}(kubernetes.URL) string`]: ({ value }: Typed<string>) => readUrl(value)[part],
  })),
  '.getQuery(kubernetes.URL) map<string, list<string>>': ({ value }: Typed<string>) => {
    const query = new Map<string, string[]>();
    for (const [name, each] of new URLSearchParams(readUrl(value).query))
      (query.get(name) ?? query.set(name, []).get(name)!).push(each);
    return query;
  },
};

/** An absolute URL or path, as Go's `url.ParseRequestURI` reads it. JavaScript's `URL` would drop `:443` and add `/`. Throws Error. */
export function readUrl(
  text: string,
  prefix = 'URL parse error during conversion from string: ',
): Parts {
  const refuse = (why: string) => fail(`${prefix}parse ${JSON.stringify(text)}: ${why}`);
  const [, scheme = '', authority = '', path = '', query = ''] = urlParts.exec(text)!;
  const host = authority.slice(authority.lastIndexOf('@') + 1);
  const [, hostname = host, port = ''] = /^(.*):([^:\]]*)$/.exec(host) ?? [];
  const [badSign] = /[ \\^`{|}]/.exec(host) ?? [];
  const [badEscape] = /%(?![\da-f]{2}).{0,2}/i.exec(host + path) ?? [];
  if (/\p{Cc}/u.test(text)) refuse('net/url: invalid control character in URL');
  if (!text) refuse('empty url');
  if (text.startsWith(':')) refuse('missing protocol scheme');
  if (!scheme && !text.startsWith('/') && text !== '*') refuse('invalid URI for request');
  if (/\D/.test(port)) refuse(`invalid port ":${port}" after host`);
  if (badSign) refuse(`invalid character ${JSON.stringify(badSign)} in host name`);
  if (badEscape) refuse(`invalid URL escape ${JSON.stringify(badEscape)}`);
  return {
    scheme: scheme.toLowerCase(),
    host,
    hostname: hostname.replace(/^\[(.*)\]$/, '$1'),
    port,
    path: path.startsWith('/') ? path.replace(/[^%[\]]+/g, encodeURI) : '',
    query,
  };
}
