import { existsSync } from 'node:fs';
import { createLeaseHolderSite } from '../api-clients/lease-holder.ts';
import { processIo } from '../api-clients/program-io.ts';
import { parseFlags } from './agnhost-ports.ts';
import { courseSite } from './course-site.ts';
import { colorSite, httpEchoSite, whoamiSite } from './exercise-sites.ts';
import { fileSite } from './file-site.ts';
import { guestbookSite } from './guestbook-site.ts';
import { netexecSite } from './netexec-site.ts';
import { createOrdersDbSite } from './orders-db-site.ts';
import { type Pages, pagesSite } from './pages-site.ts';
import { podinfoSite } from './podinfo-site.ts';
import { type ServeOptions, serve } from './serve-site.ts';
import { withServerHeader } from './server-header.ts';
import type { Host, Site } from './site.ts';
import {
  bootcampSite,
  echoSite,
  frontendSite,
  helloSite,
  hostnameSite,
  hpaExampleSite,
} from './small-sites.ts';

/** The options that a built-in web server receives on its command line. */
export interface WebOptions extends Omit<ServeOptions, 'identity'> {
  readonly site: SiteName;
  /** The directory with `tls.crt` and `tls.key`, for HTTPS on port 443. */
  readonly identity?: string;
  /** A line to log at startup. */
  readonly greeting?: string;
  /** The content for the `pages` site. */
  readonly pages?: Pages;
  /** The container's rootfs directory, if the process doesn't see it as `/`. */
  readonly root?: string;
}

/** The sites that built-in images can serve, by name. */
const sites = {
  apache: (root: string) =>
    withServerHeader(fileSite(`${root}/usr/local/apache2/htdocs`, 'Apache'), 'Apache'),
  bitnamiApache: (root: string) => withServerHeader(fileSite(`${root}/app`, 'Apache'), 'Apache'),
  bootcamp: () => bootcampSite,
  color: () => colorSite,
  course: () => courseSite,
  echo: () => echoSite,
  front: () => frontendSite,
  guestbook: () => guestbookSite,
  hello: () => helloSite,
  hostname: () => hostnameSite,
  leaseHolder: () => createLeaseHolderSite(processIo),
  netexec: () => netexecSite,
  nginx: (root: string) =>
    withServerHeader(fileSite(`${root}/usr/share/nginx/html`, 'nginx'), 'nginx'),
  ordersDb: createOrdersDbSite,
  pages: (_, { pages }) => pagesSite(pages),
  podinfo: (_, { flags }) => podinfoSite(flags),
  httpEcho: () => httpEchoSite,
  whoami: () => whoamiSite,
  working: () => hpaExampleSite,
} satisfies Readonly<Record<string, (root: string, input: SiteInput) => Site>>;

interface SiteInput {
  readonly pages: Pages | undefined;
  readonly flags: Host['flags'];
}

export type SiteName = keyof typeof sites;

/** Serves a site until SIGTERM. */
export function serveWeb(input: WebOptions, args: readonly string[] = []): void {
  const { site, root = '', identity, greeting, pages, ...options } = input;
  process.once('SIGTERM', () => process.exit(0));
  const flags = parseFlags(args);
  const hasFlags = Object.keys(flags).some((flag) => flag !== 'g');
  if (site === 'nginx' && (options.layout || hasFlags || hasNginxConfig(root))) {
    // Loaded lazily, because few servers have a custom configuration.
    void import('./nginx/run-nginx.ts').then(({ runNginx }) => runNginx(root, options, flags));
    return;
  }
  const folder = `${root}${identity}`;
  const files = { port: 443, certificate: `${folder}/tls.crt`, key: `${folder}/tls.key` };
  serve(
    sites[site](root, { pages, flags }),
    { ...options, ...(identity && { identity: files }) },
    args,
  );
  if (greeting) console.log(greeting);
}

function hasNginxConfig(root: string): boolean {
  return ['nginx.conf', 'conf.d', 'templates'].some((each) =>
    existsSync(`${root}/etc/nginx/${each}`),
  );
}
