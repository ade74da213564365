import { existsSync } from 'node:fs';
import { parseFlags } from './agnhost-ports.ts';
import { courseSite } from './course-site.ts';
import { colorSite, toldSite, whoamiSite } from './exercise-sites.ts';
import { fileSite } from './file-site.ts';
import { guestbookSite } from './guestbook-site.ts';
import { netexecSite } from './netexec-site.ts';
import { type Pages, pagesSite } from './pages-site.ts';
import { podinfoSite } from './podinfo-site.ts';
import { type ServeOptions, serve } from './serve-site.ts';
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
export interface WebOptions extends Omit<ServeOptions, 'identity'> {
  readonly site: SiteName;
  /** Where `tls.crt` and `tls.key` lie, with which it speaks HTTPS on port 443. */
  readonly identity?: string;
  /** What it says in its log when it starts. */
  readonly greeting?: string;
  /** What the site `pages` says. */
  readonly pages?: Pages;
  /** The container's root, where it is not that of its process. */
  readonly root?: string;
}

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
  const flags = parseFlags(words);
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
