import type { IncomingMessage } from 'node:http';
import { fileSite } from '../file-site.ts';
import type { Host, Page, Site } from '../site.ts';
import { type Servers, valuesOf } from './list-servers.ts';
import type { Directive } from './parse-config.ts';
import { passOn } from './pass-on.ts';

/** Answers as the `server` blocks of a port say: with `return`, with `proxy_pass`, or with the files of a folder. */
export function configuredSite({ byPort, upstreams }: Servers, port: number, root: string): Site {
  const servers = byPort.get(port)!;
  return async (request, host) => {
    const name = request.headers.host?.replace(/:\d+$/, '') ?? '';
    const isMeant = (each: Directive) => valuesOf(each, 'server_name').flat().includes(name);
    const server = servers.find(isMeant) ?? servers[0]!;
    const location = findLocation(server, pathOf(request)) ?? {
      name: 'location',
      words: ['/'],
      place: server.place,
    };
    // What a location does not say, its server says for it.
    const read = (key: string) => {
      const own = valuesOf(location, key);
      return (own.length > 0 ? own : valuesOf(server, key)).map((words) =>
        words.map((word) => fillVariables(word, request, host)),
      );
    };
    const page = await answer(request, host, {
      read,
      upstreams,
      root,
      prefix: location.words.at(-1)!,
    });
    const added = read('add_header').map(([key = '', value = '']) => [key, value]);
    return { ...page, headers: { ...page.headers, ...Object.fromEntries(added) } };
  };
}

interface Rules {
  readonly read: (key: string) => string[][];
  readonly upstreams: Servers['upstreams'];
  readonly root: string;
  /** The beginning of the paths for which the rules are. */
  readonly prefix: string;
}

function answer(request: IncomingMessage, host: Host, rules: Rules): Page | Promise<Page> {
  const { read, upstreams, prefix } = rules;
  const [said] = read('return');
  if (said) return sayIt(said);
  const target = read('proxy_pass')[0]?.[0];
  if (!target) return serveFiles(request, host, rules);
  return passOn(request, { target, prefix, upstreams, headers: read('proxy_set_header') });
}

/** `return 200 "text"`, `return 301 https://...`, or only one of the two. */
function sayIt([code = '', text = '']: readonly string[]): Page {
  const status = /^\d+$/.test(code) ? Number(code) : 302;
  const said = status === 302 && !text ? code : text;
  if (status < 300 || status >= 400) return { status, body: said };
  return { status, headers: { location: said }, body: '' };
}

async function serveFiles(request: IncomingMessage, host: Host, rules: Rules): Promise<Page> {
  const { read, root, prefix } = rules;
  const [folder = '/usr/share/nginx/html'] = read('root')[0] ?? [];
  const alias = read('alias')[0]?.[0];
  const site = fileSite(`${root}${alias ?? folder}`, 'nginx');
  const ask = (url: string) => site({ url } as IncomingMessage, host);
  const path = pathOf(request);
  const page = await ask(alias ? `/${path.slice(prefix.length)}` : path);
  const otherwise = read('try_files')[0]?.at(-1);
  return page.status === 404 && otherwise?.startsWith('/') ? ask(otherwise) : page;
}

/** The same path wins, then a pattern, then the longest beginning. */
function findLocation(server: Directive, path: string): Directive | undefined {
  const locations = (server.block ?? []).filter(({ name }) => name === 'location');
  const fits = ({ words }: Directive) => {
    const [kind, pattern] = words.length > 1 ? words : ['', words[0]];
    if (kind === '=') return path === pattern;
    if (kind?.startsWith('~')) return new RegExp(pattern!, kind === '~*' ? 'i' : '').test(path);
    return path.startsWith(pattern!);
  };
  const rank = ({ words }: Directive) =>
    words[0] === '=' ? 1e6 : words[0]!.startsWith('~') ? 1e5 : words.at(-1)!.length;
  return locations.filter(fits).sort((a, b) => rank(b) - rank(a))[0];
}

function fillVariables(text: string, request: IncomingMessage, { name }: Host): string {
  const { headers, socket, url = '/' } = request;
  const values: Readonly<Record<string, string | undefined>> = {
    host: headers.host?.replace(/:\d+$/, ''),
    hostname: name,
    http_host: headers.host,
    remote_addr: socket.remoteAddress,
    request_uri: url,
    scheme: 'http',
    server_addr: socket.localAddress,
    uri: pathOf(request),
  };
  return text.replace(/\$\{?(\w+)\}?/g, (_, key: string) =>
    Object.hasOwn(values, key) ? (values[key] ?? '') : '',
  );
}

function pathOf({ url = '/' }: IncomingMessage): string {
  return url.split('?')[0]!;
}
