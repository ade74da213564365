// The iptables exercise only does full syncs, in quadratic time, so this writes its own rules.
import {
  type IptablesRule,
  type PacketOutcome,
  type ProxyRules,
  parseIptables,
  restoreInput,
  tracePacket,
} from 'course/kit';
import type { Path, ServiceProxy } from './proxy.ts';
import { createWeb, podPort, type SampleService, servicePort } from './services.ts';

const client = { source: '10.244.0.9', protocol: 'tcp', port: servicePort } as const;

/** iptables mode for cluster IPs. Like the nftables exercise, it doesn't masquerade. */
export class IptablesProxy implements ServiceProxy {
  /** The other Services' rules in KUBE-SERVICES. No packet enters their own chains. */
  readonly #otherRules: readonly IptablesRule[];
  /** Everything else, as input for iptables-restore. */
  #input = '';
  /** Rewinding replays every packet, so each path is only traced once. */
  readonly #paths = new Map<string, Path[]>();

  constructor(others: readonly SampleService[], pods: number) {
    this.#otherRules = others.map(createJump);
    this.scaleWeb(pods);
  }

  /** A partial sync has web's chains and all of the shared ones (KEP-3453). */
  scaleWeb(pods: number): number {
    this.#input = restoreInput(writeService(createWeb(pods)));
    // The jumps from the built-in chains are set up separately, so they don't count.
    return this.#otherRules.length + this.#input.match(/^(:|-A )KUBE-/gm)!.length;
  }

  trace(ip: string): Path[] {
    const key = ip + this.#input;
    if (!this.#paths.has(key)) this.#paths.set(key, this.#walkRules(ip));
    return this.#paths.get(key)!;
  }

  #walkRules(destination: string): Path[] {
    const { nat, filter } = parseIptables(this.#input);
    const rules = [...this.#otherRules, ...nat.get('KUBE-SERVICES')!.rules];
    const tables = { filter, nat: new Map(nat).set('KUBE-SERVICES', { rules }) };
    return tracePacket(tables, { ...client, destination }, { addresses: [] }).map(toPath);
  }
}

/** Builds the parsed form of `writeJump`, because parsing 10,000 lines is slow. */
function createJump(service: SampleService, index: number): IptablesRule {
  return {
    line: index + 1,
    text: writeJump(service),
    matches: [
      { kind: 'destination', network: service.ip, text: `-d ${service.ip}`, not: false },
      { kind: 'protocol', protocol: 'tcp', text: '-p tcp', not: false },
      { kind: 'port', port: servicePort, text: `--dport ${servicePort}`, not: false },
    ],
    target: { kind: 'jump', chain: chainName(service) },
  };
}

function writeService(service: SampleService): ProxyRules {
  const { name, podIPs } = service;
  if (podIPs.length === 0) return { nat: [], filter: [`${writeMatch(service)} -j REJECT`] };
  const endpointRules = podIPs.flatMap((ip, i) => {
    const chain = `KUBE-SEP-${name.toUpperCase()}-${i + 1}`;
    const left = podIPs.length - i;
    const share = left > 1 ? `-m statistic --mode random --probability ${1 / left} ` : '';
    return [
      `-A ${chainName(service)} ${share}-j ${chain}`,
      `-A ${chain} -p tcp -j DNAT --to-destination ${ip}:${podPort}`,
    ];
  });
  return { nat: [writeJump(service), ...endpointRules], filter: [] };
}

function writeJump(service: SampleService): string {
  return `${writeMatch(service)} -j ${chainName(service)}`;
}

function writeMatch({ ip }: SampleService): string {
  return `-A KUBE-SERVICES -d ${ip} -p tcp --dport ${servicePort}`;
}

function chainName({ name }: SampleService): string {
  return `KUBE-SVC-${name.toUpperCase()}`;
}

/** Leaves out the fixed chains that every packet passes, as the nftables model does. */
function toPath({
  probability,
  steps,
  verdict,
  redirected,
  destination,
  port,
}: PacketOutcome): Path {
  const chains = steps
    .map(({ chain }) => chain)
    .filter((chain) => /^KUBE-(SERVICES|SVC|SEP)/.test(chain));
  if (redirected)
    return { probability, chains, verdict: 'dnat', endpoint: `${destination}:${port}` };
  return { probability, chains, verdict: verdict === 'REJECT' ? 'reject' : 'untouched' };
}
