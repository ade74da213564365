import { readFileSync } from 'node:fs';
import { setInterval as each } from 'node:timers/promises';
import { agnhostGuestbook } from './agnhost-guestbook.ts';
import { findAgnhostPort, listAgnhostUdpPorts, nameVariable, parseFlags } from './agnhost-ports.ts';
import { conversionSite } from './conversion-site.ts';
import { fileSite, listFolder } from './file-site.ts';
import { serveHealth } from './health-server.ts';
import { testMounts } from './mount-test.ts';
import { serveDatagrams } from './netexec-datagrams.ts';
import { netexecSite } from './netexec-site.ts';
import { nettestSite } from './nettest-site.ts';
import { servePorts } from './porter.ts';
import { type Identity, serve } from './serve-site.ts';
import type { WebOptions } from './serve-web.ts';
import type { Site } from './site.ts';
import { hostnameSite } from './small-sites.ts';
import { testIssuer } from './test-issuer.ts';
import { webhookSite } from './webhook-site.ts';

/** Where and as what it runs. Ports follow from its arguments. */
export type AgnhostOptions = Pick<WebOptions, 'image' | 'hosts' | 'sockets' | 'root'>;

/** So long the server of `liveness` is well. */
const wellMs = 10_000;

/** What its servers answer, by its first argument. */
const sites: Readonly<Record<string, (given: AgnhostOptions, flags: Flags) => Site>> = {
  'crd-conversion-webhook': () => conversionSite,
  guestbook: (_, flags) => agnhostGuestbook(flags),
  liveness: beWell,
  netexec: () => netexecSite,
  nettest: nettestSite,
  'serve-hostname': () => hostnameSite,
  'test-webserver': ({ root }) => fileSite(root || '/', 'agnhost', listFolder),
  webhook: (_, flags) => webhookSite(flags['sidecar-image']),
};

type Flags = Readonly<Record<string, string>>;

/** What else it can do, as far as tutorials and tests use it. */
const commands: Readonly<
  Record<string, (words: readonly string[], given: AgnhostOptions) => void>
> = {
  'dns-server-list': () => console.log(readResolver('nameserver').join(',')),
  'dns-suffix': () => console.log(readResolver('search').join(',')),
  'entrypoint-tester': (words) =>
    console.log(`[${[process.env[nameVariable] ?? '/agnhost', ...words].join(' ')}]`),
  'etc-hosts': () => process.stdout.write(readFileSync('/etc/hosts')),
  'grpc-health-checking': (words, given) => void serveHealth(given, parseFlags(words)),
  'logs-generator': (words) => void writeLines(parseFlags(words)),
  mounttest: (words, { root }) => void testMounts(parseFlags(words), root),
  porter: (words, given) => servePorts(given, words.includes('--json-response')),
  'test-service-account-issuer-discovery': (words, { root }) =>
    void testIssuer(parseFlags(words), root),
  pause() {
    console.log('Paused');
    setInterval(() => {}, 2 ** 30);
  },
};

/** Runs `/agnhost`, the helper of Kubernetes' own tests. Upstream: kubernetes test/images/agnhost. */
export function runAgnhost(given: AgnhostOptions, words: readonly string[]): void {
  process.once('SIGTERM', () => process.exit(0));
  const [name = 'pause'] = words;
  const [site, command] = [sites[name], commands[name]];
  const flags = parseFlags(words);
  const port = findAgnhostPort(words)!;
  if (site)
    serve(site(given, flags), { ...given, ports: [port], ...findIdentity(given, flags, port) });
  else if (command) command(words, given);
  for (const port of listAgnhostUdpPorts(words)) serveDatagrams(given.hosts ?? [], port);
  if (site || command) return;
  const known = [...Object.keys(sites), ...Object.keys(commands)].sort().join(', ');
  console.error(`unknown command "${name}": this agnhost supports ${known}`);
  process.exit(1);
}

/** Webhooks speak HTTPS, with the certificate that their flags name. */
function findIdentity(
  { root = '' }: AgnhostOptions,
  flags: Flags,
  port: number,
): { readonly identity?: Identity } {
  const { 'tls-cert-file': certificate, 'tls-private-key-file': key } = flags;
  if (!certificate || !key) return {};
  return { identity: { port, certificate: `${root}${certificate}`, key: `${root}${key}` } };
}

/** What /etc/resolv.conf says under a name. */
function readResolver(name: string): string[] {
  const lines = readFileSync('/etc/resolv.conf', 'utf8').split('\n');
  return lines
    .map((line) => line.split(/\s+/))
    .flatMap(([first, ...words]) => (first === name ? words : []));
}

/** Is well for a while, and then ill, so that a liveness probe notices it. */
function beWell(): Site {
  const start = Date.now();
  return ({ url }) => {
    const ms = Date.now() - start;
    if (url === '/started') return { body: `${ms / 1000}s` };
    return ms < wellMs ? { body: 'ok' } : { status: 500, body: `error: ${ms / 1000}` };
  };
}

/** What the lines of `logs-generator` speak of, in turns. */
const verbs = ['GET', 'POST', 'PUT'];
const namespaces = ['default', 'kube-system', 'ns'];

async function writeLines(flags: Readonly<Record<string, string>>): Promise<void> {
  const total = Number(flags['log-lines-total'] ?? 0);
  const ms = Number.parseFloat(flags['run-duration'] ?? '0') * 1000;
  let line = 0;
  for await (const _ of each(Math.max(1, ms / Math.max(1, total)))) {
    if (line >= total) break;
    const [verb, namespace] = [verbs, namespaces].map((list) => list[line % list.length]);
    const request = `${verb} /api/v1/namespaces/${namespace}/pods/${line}`;
    console.log(`${new Date().toISOString()} ${line} ${request} 200`);
    line += 1;
  }
}
