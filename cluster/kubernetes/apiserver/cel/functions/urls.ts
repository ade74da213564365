import { fail, TypedValue } from '../values.ts';
import { canParse, defineEach, type Library } from './overload.ts';

type UrlParts = Readonly<
  Record<'scheme' | 'host' | 'hostname' | 'port' | 'path' | 'query', string>
>;

const urlPattern = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?/i;
const getters = {
  getScheme: 'scheme',
  getHost: 'host',
  getHostname: 'hostname',
  getPort: 'port',
  getEscapedPath: 'path',
} as const;

/**
 * CEL's URL functions.
 * Upstream: apiserver pkg/cel/library/urls.go.
 */
export const urlFunctions: Library = {
  'isURL(string) bool': canParse(parseUrl),
  'url(string) kubernetes.URL': (text: string) =>
    parseUrl(text) && new TypedValue('kubernetes.URL', text),
  ...defineEach(Object.entries(getters), ([name, part]) => ({
    [`.${name}(kubernetes.URL) string`]: ({ value }: TypedValue<string>) => parseUrl(value)[part],
  })),
  '.getQuery(kubernetes.URL) map<string, list<string>>': ({ value }: TypedValue<string>) => {
    const query = new Map<string, string[]>();
    for (const [name, each] of new URLSearchParams(parseUrl(value).query))
      (query.get(name) ?? query.set(name, []).get(name)!).push(each);
    return query;
  },
};

/**
 * Parses an absolute URL or path like Go's `url.ParseRequestURI`, and throws if it's invalid.
 * JavaScript's `URL` won't do, because it drops `:443` and appends `/`.
 */
export function parseUrl(
  text: string,
  prefix = 'URL parse error during conversion from string: ',
): UrlParts {
  const failParse = (reason: string) => fail(`${prefix}parse ${JSON.stringify(text)}: ${reason}`);
  const [, scheme = '', authority = '', path = '', query = ''] = urlPattern.exec(text)!;
  const host = authority.slice(authority.lastIndexOf('@') + 1);
  const [, hostname = host, port = ''] = /^(.*):([^:\]]*)$/.exec(host) ?? [];
  const [badCharacter] = /[ \\^`{|}]/.exec(host) ?? [];
  const [badEscape] = /%(?![\da-f]{2}).{0,2}/i.exec(host + path) ?? [];
  if (/\p{Cc}/u.test(text)) failParse('net/url: invalid control character in URL');
  if (!text) failParse('empty url');
  if (text.startsWith(':')) failParse('missing protocol scheme');
  if (!scheme && !text.startsWith('/') && text !== '*') failParse('invalid URI for request');
  if (/\D/.test(port)) failParse(`invalid port ":${port}" after host`);
  if (badCharacter) failParse(`invalid character ${JSON.stringify(badCharacter)} in host name`);
  if (badEscape) failParse(`invalid URL escape ${JSON.stringify(badEscape)}`);
  return {
    scheme: scheme.toLowerCase(),
    host,
    hostname: hostname.replace(/^\[(.*)\]$/, '$1'),
    port,
    path: path.startsWith('/') ? path.replace(/[^%[\]]+/g, encodeURI) : '',
    query,
  };
}
