import type { IncomingMessage } from 'node:http';
import { fileSite } from '../file-site.ts';
import type { Host, Page, Site } from '../site.ts';
import { getDirectiveArgs, type Servers } from './list-servers.ts';
import type { Directive } from './parse-config.ts';
import { proxyPass } from './proxy-pass.ts';

/**
 * Creates the request handler that emulates nginx for a port's `server` blocks. It picks the server
 * by Host header and the location by path, then responds with `return`, `proxy_pass` or static
 * files, in that order of precedence. `root` is the container's root directory.
 */
export function configuredSite({ byPort, upstreams }: Servers, port: number, root: string): Site {
  const servers = byPort.get(port)!;
  return async (request, host) => {
    const name = request.headers.host?.replace(/:\d+$/, '') ?? '';
    const matchesHost = (each: Directive) =>
      getDirectiveArgs(each, 'server_name').flat().includes(name);
    const server = servers.find(matchesHost) ?? servers[0]!;
    const location = findLocation(server, getPath(request)) ?? {
      name: 'location',
      args: ['/'],
      position: server.position,
    };
    // A location inherits from its server any directive that it doesn't set.
    const read = (key: string) => {
      const locationValues = getDirectiveArgs(location, key);
      return (locationValues.length > 0 ? locationValues : getDirectiveArgs(server, key)).map(
        (args) => args.map((arg) => expandVariables(arg, request, host)),
      );
    };
    const page = await respond(request, host, {
      read,
      upstreams,
      root,
      prefix: location.args.at(-1)!,
    });
    const extraHeaders = read('add_header').map(([key = '', value = '']) => [key, value]);
    return { ...page, headers: { ...page.headers, ...Object.fromEntries(extraHeaders) } };
  };
}

interface LocationRules {
  readonly read: (key: string) => string[][];
  readonly upstreams: Servers['upstreams'];
  readonly root: string;
  /** The path prefix of the matching location. */
  readonly prefix: string;
}

function respond(request: IncomingMessage, host: Host, rules: LocationRules): Page | Promise<Page> {
  const { read, upstreams, prefix } = rules;
  const [returnArgs] = read('return');
  if (returnArgs) return handleReturn(returnArgs);
  const target = read('proxy_pass')[0]?.[0];
  if (!target) return serveFiles(request, host, rules);
  return proxyPass(request, { target, prefix, upstreams, headers: read('proxy_set_header') });
}

/** Handles `return 200 "text"` and `return 301 https://...`, or a status or URL alone. */
function handleReturn([code = '', text = '']: readonly string[]): Page {
  const status = /^\d+$/.test(code) ? Number(code) : 302;
  const value = status === 302 && !text ? code : text;
  if (status < 300 || status >= 400) return { status, body: value };
  return { status, headers: { location: value }, body: '' };
}

async function serveFiles(
  request: IncomingMessage,
  host: Host,
  rules: LocationRules,
): Promise<Page> {
  const { read, root, prefix } = rules;
  const [folder = '/usr/share/nginx/html'] = read('root')[0] ?? [];
  const alias = read('alias')[0]?.[0];
  const site = fileSite(`${root}${alias ?? folder}`, 'nginx');
  const serveUrl = (url: string) => site({ url } as IncomingMessage, host);
  const path = getPath(request);
  const page = await serveUrl(alias ? `/${path.slice(prefix.length)}` : path);
  const fallback = read('try_files')[0]?.at(-1);
  return page.status === 404 && fallback?.startsWith('/') ? serveUrl(fallback) : page;
}

/** An exact match wins, then a regular expression, then the longest prefix. */
function findLocation(server: Directive, path: string): Directive | undefined {
  const locations = (server.block ?? []).filter(({ name }) => name === 'location');
  const matches = ({ args }: Directive) => {
    const [kind, pattern] = args.length > 1 ? args : ['', args[0]];
    if (kind === '=') return path === pattern;
    if (kind?.startsWith('~')) return new RegExp(pattern!, kind === '~*' ? 'i' : '').test(path);
    return path.startsWith(pattern!);
  };
  const rank = ({ args }: Directive) =>
    args[0] === '=' ? 1e6 : args[0]!.startsWith('~') ? 1e5 : args.at(-1)!.length;
  return locations.filter(matches).sort((a, b) => rank(b) - rank(a))[0];
}

function expandVariables(text: string, request: IncomingMessage, { name }: Host): string {
  const { headers, socket, url = '/' } = request;
  const values: Readonly<Record<string, string | undefined>> = {
    host: headers.host?.replace(/:\d+$/, ''),
    hostname: name,
    http_host: headers.host,
    remote_addr: socket.remoteAddress,
    request_uri: url,
    scheme: 'http',
    server_addr: socket.localAddress,
    uri: getPath(request),
  };
  return text.replace(/\$\{?(\w+)\}?/g, (_, key: string) =>
    Object.hasOwn(values, key) ? (values[key] ?? '') : '',
  );
}

function getPath({ url = '/' }: IncomingMessage): string {
  return url.split('?')[0]!;
}
