import {
  type IptablesRules,
  type PacketOutcome,
  parseIptables,
  type Random,
  tracePacket,
} from 'course/kit';
import { node } from './cluster/addresses.ts';
import { type Cluster, firstCluster } from './cluster/cluster.ts';
import { type Connection, packetOf } from './cluster/connection.ts';
import { servicesOf, slicesOf } from './cluster/services.ts';
import { IpvsServers } from './ipvs-servers.ts';
import type { IpvsPart, ProxyPart } from './parts.ts';

/** What kube-proxy has written into the kernel of the node, for both modes. It stays when kube-proxy is stopped. */
export class KubeProxy {
  isRunning = true;
  rules: IptablesRules = parseIptables('');
  /** The cluster that the rules are for. */
  written: Cluster = firstCluster;
  private readonly ipvs: IpvsServers;

  constructor(
    private readonly part: ProxyPart,
    ipvs: IpvsPart,
    private readonly random: Random,
  ) {
    this.ipvs = new IpvsServers(ipvs);
  }

  /** Reads what is there now and writes it; stopped, it does neither. */
  sync(cluster: Cluster): void {
    if (!this.isRunning) return;
    this.written = cluster;
    const objects = [servicesOf(cluster), slicesOf(cluster)] as const;
    this.rules = parseIptables(this.part.iptablesRules(...objects, node));
    this.ipvs.sync(cluster);
  }

  /** What it does about a change, as a sentence. */
  get news(): string {
    return this.isRunning
      ? 'kube-proxy rewrites the rules.'
      : 'kube-proxy is stopped, so the rules are not updated.';
  }

  /** The way of one first packet past the rules, drawn from all that are possible. */
  walk(connection: Connection): PacketOutcome {
    return this.draw(this.waysOf(connection));
  }

  /** Where so many connections go, by mode; undefined for those that are refused. */
  share(
    connection: Connection,
    count: number,
  ): Record<'iptables' | 'ipvs', (string | undefined)[]> {
    const outcomes = this.waysOf(connection);
    const numbers = Array.from({ length: count }, (_, index) => connection.number + index);
    return {
      iptables: numbers.map(() => goalOf(this.draw(outcomes))),
      ipvs: numbers.map((number) => this.ipvs.connect({ ...connection, number })),
    };
  }

  /** Where the same connection goes under ipvs. */
  balance(connection: Connection): string | undefined {
    return this.ipvs.connect(connection);
  }

  /** All ways that its first packet can take. */
  waysOf(connection: Connection): PacketOutcome[] {
    return tracePacket(this.rules, packetOf(connection), { addresses: [node.address] });
  }

  private draw(outcomes: readonly PacketOutcome[]): PacketOutcome {
    let left = this.random.next();
    for (const outcome of outcomes) {
      left -= outcome.probability;
      if (left < 0) return outcome;
    }
    return outcomes.at(-1)!;
  }
}

/** `10.244.1.4:8080`; undefined for a packet that was refused. */
export function goalOf({ verdict, destination, port }: PacketOutcome): string | undefined {
  return verdict === 'ACCEPT' ? `${destination}:${port}` : undefined;
}
