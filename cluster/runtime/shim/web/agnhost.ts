import { readFileSync } from 'node:fs';
import { setInterval as every } from 'node:timers/promises';
import { containerEnv } from '../container-env.ts';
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
import { serve, type TlsFiles } from './serve-site.ts';
import type { WebOptions } from './serve-web.ts';
import type { Site } from './site.ts';
import { hostnameSite } from './small-sites.ts';
import { testIssuer } from './test-issuer.ts';
import { webhookSite } from './webhook-site.ts';

/** The ports aren't among these options, because they come from agnhost's arguments. */
export type AgnhostOptions = Pick<WebOptions, 'image' | 'hosts' | 'sockets' | 'root'>;

/** How long the `liveness` server stays healthy. */
const healthyMs = 10_000;

/** The subcommands that run an HTTP server. A `Site` is a request handler. */
const sites: Readonly<Record<string, (options: AgnhostOptions, flags: Flags) => Site>> = {
  'crd-conversion-webhook': () => conversionSite,
  guestbook: (_, flags) => agnhostGuestbook(flags),
  liveness: createLivenessSite,
  netexec: () => netexecSite,
  nettest: nettestSite,
  'serve-hostname': () => hostnameSite,
  'test-webserver': ({ root }) => fileSite(root || '/', 'agnhost', listFolder),
  webhook: (_, flags) => webhookSite(flags['sidecar-image']),
};

type Flags = Readonly<Record<string, string>>;

/** The other subcommands, as far as tutorials and tests use them. */
const commands: Readonly<
  Record<string, (args: readonly string[], options: AgnhostOptions) => void>
> = {
  'dns-server-list': () => console.log(readResolvConf('nameserver').join(',')),
  'dns-suffix': () => console.log(readResolvConf('search').join(',')),
  'entrypoint-tester': (args) =>
    console.log(`[${[containerEnv[nameVariable] ?? '/agnhost', ...args].join(' ')}]`),
  'etc-hosts': () => process.stdout.write(readFileSync('/etc/hosts')),
  'grpc-health-checking': (args, options) => void serveHealth(options, parseFlags(args)),
  'logs-generator': (args) => void generateLogs(parseFlags(args)),
  mounttest: (args, { root }) => void testMounts(parseFlags(args), root),
  porter: (args, options) => servePorts(options, args.includes('--json-response')),
  'test-service-account-issuer-discovery': (args, { root }) =>
    void testIssuer(parseFlags(args), root),
  pause() {
    console.log('Paused');
    setInterval(() => {}, 2 ** 30);
  },
};

/**
 * Runs `/agnhost`, the helper program of the Kubernetes e2e tests. Upstream: kubernetes
 * test/images/agnhost.
 */
export function runAgnhost(options: AgnhostOptions, args: readonly string[]): void {
  process.once('SIGTERM', () => process.exit(0));
  const [name = 'pause'] = args;
  const site = sites[name];
  const command = commands[name];
  const flags = parseFlags(args);
  const port = findAgnhostPort(args)!;
  if (site)
    serve(site(options, flags), {
      ...options,
      ports: [port],
      ...findTlsFiles(options, flags, port),
    });
  else if (command) command(args, options);
  for (const port of listAgnhostUdpPorts(args)) serveDatagrams(options.hosts ?? [], port);
  if (site || command) return;
  const supported = [...Object.keys(sites), ...Object.keys(commands)].sort().join(', ');
  console.error(`unknown command "${name}": this agnhost supports ${supported}`);
  process.exit(1);
}

/** Returns the TLS files named by the flags. Webhooks use them to serve HTTPS. */
function findTlsFiles(
  { root = '' }: AgnhostOptions,
  flags: Flags,
  port: number,
): { readonly identity?: TlsFiles } {
  const { 'tls-cert-file': certificate, 'tls-private-key-file': key } = flags;
  if (!certificate || !key) return {};
  return { identity: { port, certificate: `${root}${certificate}`, key: `${root}${key}` } };
}

/** Returns the values of a keyword in /etc/resolv.conf. */
function readResolvConf(name: string): string[] {
  const lines = readFileSync('/etc/resolv.conf', 'utf8').split('\n');
  return lines
    .map((line) => line.split(/\s+/))
    .flatMap(([first, ...args]) => (first === name ? args : []));
}

/** Creates a site that's healthy for a while and then fails, for a liveness probe to detect. */
function createLivenessSite(): Site {
  const start = Date.now();
  return ({ url }) => {
    const ms = Date.now() - start;
    if (url === '/started') return { body: `${ms / 1000}s` };
    return ms < healthyMs ? { body: 'ok' } : { status: 500, body: `error: ${ms / 1000}` };
  };
}

/** The values that `logs-generator` cycles through. */
const verbs = ['GET', 'POST', 'PUT'];
const namespaces = ['default', 'kube-system', 'ns'];

async function generateLogs(flags: Readonly<Record<string, string>>): Promise<void> {
  const total = Number(flags['log-lines-total'] ?? 0);
  const ms = Number.parseFloat(flags['run-duration'] ?? '0') * 1000;
  let line = 0;
  for await (const _ of every(Math.max(1, ms / Math.max(1, total)))) {
    if (line >= total) break;
    const [verb, namespace] = [verbs, namespaces].map((list) => list[line % list.length]);
    const request = `${verb} /api/v1/namespaces/${namespace}/pods/${line}`;
    console.log(`${new Date().toISOString()} ${line} ${request} 200`);
    line += 1;
  }
}
