import { createCashierSite } from '../api-clients/cashier.ts';
import { createLeaseHolderSite } from '../api-clients/lease-holder.ts';
import { processIo } from '../api-clients/program-io.ts';
import { parseFlags } from './agnhost-ports.ts';
import { courseSite } from './course-site.ts';
import { colorSite, httpEchoSite, whoamiSite } from './exercise-sites.ts';
import { fileSite } from './file-site.ts';
import { guestbookSite } from './guestbook-site.ts';
import { netexecSite } from './netexec-site.ts';
import type { LayoutName } from './nginx/layouts.ts';
import { createOrdersDbSite } from './orders-db-site.ts';
import { type Pages, pagesSite } from './pages-site.ts';
import { podinfoSite } from './podinfo-site.ts';
import { type ServeOptions, serve } from './serve-site.ts';
import { formatServerVersion, withServerHeader } from './server-header.ts';
import type { Host, Site } from './site.ts';
import {
  bootcampSite,
  echoSite,
  frontendSite,
  helloSite,
  hostnameSite,
  hpaExampleSite,
} from './small-sites.ts';
import { createGuestsSite, teaSite } from './tea-room-sites.ts';

/** The options that a built-in web server receives on its command line. */
export interface WebOptions extends Omit<ServeOptions, 'identity' | 'log'> {
  readonly site: SiteName;
  /** Where nginx looks for its configuration. */
  readonly layout?: LayoutName;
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
  cashier: () => createCashierSite(processIo),
  color: () => colorSite,
  course: () => courseSite,
  echo: () => echoSite,
  front: () => frontendSite,
  guestbook: () => guestbookSite,
  hello: () => helloSite,
  hostname: () => hostnameSite,
  leaseHolder: () => createLeaseHolderSite(processIo),
  netexec: () => netexecSite,
  ordersDb: createOrdersDbSite,
  pages: (_, { pages }) => pagesSite(pages),
  podinfo: (_, { flags }) => podinfoSite(flags),
  tea: () => teaSite,
  teaGuests: createGuestsSite,
  httpEcho: () => httpEchoSite,
  whoami: () => whoamiSite,
  working: () => hpaExampleSite,
} satisfies Readonly<Record<string, (root: string, input: SiteInput) => Site>>;

interface SiteInput {
  readonly pages: Pages | undefined;
  readonly flags: Host['flags'];
}

export type SiteName = keyof typeof sites | 'nginx';

/** Serves a site until SIGTERM. */
export function serveWeb(input: WebOptions, args: readonly string[] = []): void {
  const { site, root = '', layout, greeting, pages, ...options } = input;
  process.once('SIGTERM', () => process.exit(0));
  const flags = parseFlags(args);
  if (site === 'nginx')
    // Loaded lazily, so that the other servers use less memory.
    void import('./nginx/run-nginx.ts').then((nginx) =>
      nginx.runNginx(root, options, flags, layout),
    );
  else if (site === 'apache' && 'v' in flags)
    console.log(`Server version: ${formatServerVersion('Apache', options.image)}`);
  else void serve(sites[site](root, { pages, flags }), options, args);
  if (greeting) console.log(greeting);
}
