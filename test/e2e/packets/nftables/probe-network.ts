import type { Destination } from 'course/kit';
import { renderKey } from '#nftables';
import type { NetnsSandbox } from '../netns-sandbox.ts';
import { addresses, buildNetwork, type Host } from '../network.ts';
import { onHost, scriptCommand } from '../open-connections.ts';

/** The sorted outcomes of each destination: the `ip:port` that replied, `reject` or `drop`. */
export type Outcomes = Record<string, readonly string[]>;

export interface Probe extends Destination {
  readonly times: number;
  readonly timeoutMs: number;
}

/** Each round of probes gets this many UDP source ports of its own. */
const portsPerRound = 5_000;

/**
 * Builds a network in which one host behind the node has a server on every given `ip:port`. A
 * packet that no rule touches therefore gets a reply too, and no test waits to rule one out.
 */
export async function buildProbeNetwork(
  sandbox: NetnsSandbox,
  servers: readonly string[],
): Promise<void> {
  await buildNetwork(sandbox);
  const ips = new Set(servers.map((server) => server.split(':')[0]));
  const script = [
    'ip -n node link delete pod-2',
    'ip -n node link delete pod-3',
    `ip -n node route replace default via ${addresses['pod-1']}`,
    ...[...ips].map((ip) => `ip -n pod-1 address add ${ip}/32 dev lo`),
  ];
  await sandbox.run(['sh', '-ec', script.join('\n')]);
  await sandbox.start(onHost('pod-1', ...scriptCommand('echo-address'), ...new Set(servers)));
}

/** Sends the probes from a host. `round` must differ between calls for the same host. */
export async function sendProbes(
  sandbox: NetnsSandbox,
  from: Host,
  probes: readonly Probe[],
  round: number,
): Promise<Outcomes> {
  const command = onHost(from, ...scriptCommand('probe'), String((round + 1) * portsPerRound));
  const outcomes: string[][] = JSON.parse(await sandbox.run(command, JSON.stringify(probes)));
  return Object.fromEntries(probes.map((probe, i) => [renderKey(probe), outcomes[i]!]));
}
