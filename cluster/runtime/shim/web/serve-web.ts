import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { accessLine } from './access-line.ts';
import { readFlags } from './agnhost-ports.ts';
import { courseSite } from './course-site.ts';
import { colorSite, toldSite, whoamiSite } from './exercise-sites.ts';
import { fileSite } from './file-site.ts';
import { guestbookSite } from './guestbook-site.ts';
import { netexecSite } from './netexec-site.ts';
import type { LayoutName } from './nginx/layouts.ts';
import { type Pages, pagesSite } from './pages-site.ts';
import { podinfoSite } from './podinfo-site.ts';
import { signPages } from './sign-pages.ts';
import type { Host, Site } from './site.ts';
import {
  bootcampSite,
  echoSite,
  frontSite,
  helloSite,
  hostnameSite,
  workingSite,
} from './small-sites.ts';

/** What a supplied web server is told on its command line. */
export interface WebOptions {
  /** As people wrote it: `nginx:1.27`. */
  readonly image: string;
  readonly site: SiteName;
  readonly ports: readonly number[];
  /** Where `tls.crt` and `tls.key` lie, with which it speaks HTTPS on port 443. */
  readonly identity?: string;
  /** On which addresses it listens. */
  readonly hosts?: readonly string[];
  /** Or the folder of the socket files on which it listens, so that many can have the same port. */
  readonly sockets?: string;
  /** What it says in its log when it starts. */
  readonly greeting?: string;
  /** What the site `pages` says. */
  readonly pages?: Pages;
  /** Where nginx has its settings. */
  readonly layout?: LayoutName;
  /** The container's root, where it is not that of its process. */
  readonly root?: string;
}

/** The files with which a server proves who it is, and the port on which it does. */
export interface Identity {
  readonly port: number;
  readonly certificate: string;
  readonly key: string;
}

/** Where a server listens, and as whom. */
export type ServeOptions = Omit<WebOptions, 'site' | 'identity' | 'pages'> & {
  readonly identity?: Identity;
};

/** What supplied images answer, by their kinds. */
const sites = {
  apache: (root: string) =>
    signPages(fileSite(`${root}/usr/local/apache2/htdocs`, 'Apache'), 'Apache'),
  bitnamiApache: (root: string) => signPages(fileSite(`${root}/app`, 'Apache'), 'Apache'),
  bootcamp: () => bootcampSite,
  color: () => colorSite,
  course: () => courseSite,
  echo: () => echoSite,
  front: () => frontSite,
  guestbook: () => guestbookSite,
  hello: () => helloSite,
  hostname: () => hostnameSite,
  netexec: () => netexecSite,
  nginx: (root: string) => signPages(fileSite(`${root}/usr/share/nginx/html`, 'nginx'), 'nginx'),
  pages: (_, { pages }) => pagesSite(pages),
  podinfo: (_, { flags }) => podinfoSite(flags),
  told: () => toldSite,
  whoami: () => whoamiSite,
  working: () => workingSite,
} satisfies Readonly<Record<string, (root: string, given: SiteInput) => Site>>;

interface SiteInput {
  readonly pages: Pages | undefined;
  readonly flags: Host['flags'];
}

export type SiteName = keyof typeof sites;

/** Serves a site until it is told to end. */
export function serveWeb(given: WebOptions, words: readonly string[] = []): void {
  const { site, root = '', identity, greeting, pages, ...options } = given;
  process.once('SIGTERM', () => process.exit(0));
  const flags = readFlags(words);
  const hasFlags = Object.keys(flags).some((flag) => flag !== 'g');
  if (site === 'nginx' && (options.layout || hasFlags || hasSettings(root))) {
    // Few servers have settings of their own.
    void import('./nginx/run-nginx.ts').then(({ runNginx }) => runNginx(root, options, flags));
    return;
  }
  const folder = `${root}${identity}`;
  const files = { port: 443, certificate: `${folder}/tls.crt`, key: `${folder}/tls.key` };
  serve(
    sites[site](root, { pages, flags }),
    { ...options, ...(identity && { identity: files }) },
    words,
  );
  if (greeting) console.log(greeting);
}

function hasSettings(root: string): boolean {
  return ['nginx.conf', 'conf.d', 'templates'].some((each) =>
    existsSync(`${root}/etc/nginx/${each}`),
  );
}

/** Node's servers look for slow clients every 30 seconds. In an idle cluster, each Pod would wake for it. */
const restful = { connectionsCheckingInterval: 2 ** 31 - 1 };

/** Listens, and answers with the pages of a site. What was asked is written to the log. */
export async function serve(
  site: Site,
  options: ServeOptions,
  words: readonly string[] = [],
): Promise<void> {
  const { image, identity } = options;
  // Few servers need it, and it costs memory.
  const https = identity && (await import('node:https'));
  const host = { name: process.env.HOSTNAME ?? '', image, flags: readFlags(words) };
  for (const place of listPlaces(options)) {
    const answer = async (request: IncomingMessage, response: ServerResponse) => {
      const { status = 200, type = 'text/plain', headers, body } = await site(request, host);
      const length = Buffer.byteLength(body);
      console.log(accessLine(request, { image, status, length }));
      response.writeHead(status, { 'Content-Type': type, 'Content-Length': length, ...headers });
      response.end(request.method === 'HEAD' ? undefined : body);
    };
    const port = typeof place === 'string' ? Number(place.split('/').at(-1)) : place.port;
    const server =
      https && port === identity.port
        ? https.createServer({ ...readIdentity(identity), ...restful }, answer)
        : createServer(restful, answer);
    server.once('error', ({ message }) => {
      console.error(message);
      process.exit(1);
    });
    // A server that was killed has left its socket file.
    if (typeof place === 'string') rmSync(place, { force: true });
    server.listen(place);
  }
}

/** Throws, as nginx ends, if a file is missing. */
function readIdentity({ certificate, key }: Identity): {
  readonly cert: Buffer;
  readonly key: Buffer;
} {
  return { cert: readFileSync(certificate), key: readFileSync(key) };
}

/** Where a server listens: on addresses, or on socket files. */
export function listPlaces({
  ports,
  hosts = [],
  sockets,
}: ServeOptions): (string | { readonly host: string; readonly port: number })[] {
  if (sockets !== undefined) return ports.map((port) => `${sockets}/${port}`);
  return ports.flatMap((port) => hosts.map((host) => ({ host, port })));
}
