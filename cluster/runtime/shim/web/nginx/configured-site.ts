import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { fileSite } from '../file-site.ts';
import type { ServeOptions } from '../serve-site.ts';
import type { Host, Page, Site } from '../site.ts';
import { getDirectiveArgs, type Servers } from './list-servers.ts';
import type { Logs } from './logs.ts';
import type { Directive } from './parse-config.ts';
import { proxyPass } from './proxy-pass.ts';

/**
 * Creates the request handler and access log that emulate nginx for a port's `server` blocks. The
 * handler responds with `return`, `proxy_pass` or static files, in that order of precedence. `root`
 * is the container's root directory.
 */
export function configuredSite(
  { byPort, upstreams }: Servers,
  port: number,
  root: string,
  logs: Logs,
): { readonly site: Site } & Required<Pick<ServeOptions, 'log'>> {
  const servers = byPort.get(port)!;
  const write = (key: string, line: string, request: IncomingMessage) => {
    for (const [path = ''] of route(servers, request).get(key)) logs.get(path)?.(line);
  };
  const site: Site = async (request, host) => {
    const { get, prefix } = route(servers, request);
    const read = (key: string) =>
      get(key).map((args) => args.map((arg) => expandVariables(arg, request, host)));
    const logError = (message: string) =>
      write('error_log', formatError(message, request), request);
    const page = await respond(request, host, { read, upstreams, root, prefix, logError });
    const extraHeaders = read('add_header').map(([key = '', value = '']) => [key, value]);
    return { ...page, headers: { ...page.headers, ...Object.fromEntries(extraHeaders) } };
  };
  return { site, log: (line, request) => write('access_log', line, request) };
}

/** Picks a request's server by Host header and its location by path. */
function route(servers: readonly Directive[], request: IncomingMessage) {
  const name = request.headers.host?.replace(/:\d+$/, '') ?? '';
  const matchesHost = (each: Directive) =>
    getDirectiveArgs(each, 'server_name').flat().includes(name);
  const server = servers.find(matchesHost) ?? servers[0]!;
  const location = findLocation(server, getPath(request));
  // A location inherits from its server any directive that it doesn't set.
  const get = (key: string) => {
    const own = location ? getDirectiveArgs(location, key) : [];
    return own.length > 0 ? own : getDirectiveArgs(server, key);
  };
  return { get, prefix: location?.args.at(-1) ?? '/' };
}

function formatError(message: string, { method, url, httpVersion }: IncomingMessage): string {
  const time = new Date().toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ');
  return `${time} [error] ${message}, request: "${method} ${url} HTTP/${httpVersion}"`;
}

interface LocationRules {
  readonly read: (key: string) => string[][];
  readonly upstreams: Servers['upstreams'];
  readonly root: string;
  /** The path prefix of the matching location. */
  readonly prefix: string;
  readonly logError: (message: string) => void;
}

function respond(request: IncomingMessage, host: Host, rules: LocationRules): Page | Promise<Page> {
  const { read } = rules;
  const [returnArgs] = read('return');
  if (returnArgs) return handleReturn(returnArgs);
  const target = read('proxy_pass')[0]?.[0];
  if (!target) return serveFiles(request, host, rules);
  return proxyPass(request, { ...rules, target, headers: read('proxy_set_header') });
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
  const { read, root, prefix, logError } = rules;
  const [folder = '/usr/share/nginx/html'] = read('root')[0] ?? [];
  const alias = read('alias')[0]?.[0];
  const site = fileSite(`${root}${alias ?? folder}`, 'nginx');
  const serveUrl = (url: string) => site({ url } as IncomingMessage, host);
  const path = getPath(request);
  const relativePath = alias ? `/${path.slice(prefix.length)}` : path;
  const page = await serveUrl(relativePath);
  const fallback = read('try_files')[0]?.at(-1);
  const file = join(alias ?? folder, relativePath);
  if (page.status === 403 && path.endsWith('/'))
    logError(`directory index of "${file}" is forbidden`);
  if (page.status === 404 && !fallback)
    logError(`open() "${file}" failed (2: No such file or directory)`);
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
