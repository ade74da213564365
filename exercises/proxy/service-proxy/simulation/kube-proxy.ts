import {
  type IptablesRules,
  type PacketOutcome,
  parseIptables,
  type Random,
  tracePacket,
} from 'course/kit';
import { pickOutcome, t } from '#simulation';
import { node } from './cluster/addresses.ts';
import { type Cluster, initialCluster } from './cluster/cluster.ts';
import { type Connection, firstPacket } from './cluster/connection.ts';
import { buildServices, buildSlices } from './cluster/services.ts';
import { IpvsServers } from './ipvs-servers.ts';
import type { IpvsPart, ProxyPart } from './parts.ts';

/**
 * A simulated kube-proxy and the iptables and IPVS state that it writes to the kernel. That state
 * remains when kube-proxy stops.
 */
export class KubeProxy {
  isRunning = true;
  rules: IptablesRules = parseIptables('');
  /** The cluster state that the current rules were generated from. */
  syncedCluster: Cluster = initialCluster;
  private readonly ipvs: IpvsServers;

  constructor(
    private readonly part: ProxyPart,
    ipvs: IpvsPart,
    private readonly random: Random,
  ) {
    this.ipvs = new IpvsServers(ipvs);
  }

  /** Regenerates the rules for `cluster`. Does nothing while kube-proxy is stopped. */
  sync(cluster: Cluster): void {
    if (!this.isRunning) return;
    this.syncedCluster = cluster;
    const objects = [buildServices(cluster), buildSlices(cluster)] as const;
    this.rules = parseIptables(this.part.iptablesRules(...objects, node));
    this.ipvs.sync(cluster);
  }

  /** A sentence that describes how kube-proxy reacts to a change. */
  get syncMessage(): string {
    return this.isRunning
      ? t('kube-proxy rewrites the rules.')
      : t('kube-proxy is stopped, so the rules are not updated.');
  }

  /** Traces a connection's first packet, picking one of the possible outcomes at random. */
  traceFirstPacket(connection: Connection): PacketOutcome {
    return pickOutcome(this.possibleOutcomes(connection), this.random.next());
  }

  /**
   * Opens `count` connections and returns their endpoints in each mode. A rejected connection
   * yields undefined.
   */
  distribute(
    connection: Connection,
    count: number,
  ): Record<'iptables' | 'ipvs', (string | undefined)[]> {
    const outcomes = this.possibleOutcomes(connection);
    const numbers = Array.from({ length: count }, (_, index) => connection.number + index);
    return {
      iptables: numbers.map(() => getEndpoint(pickOutcome(outcomes, this.random.next()))),
      ipvs: numbers.map((number) => this.ipvs.connect({ ...connection, number })),
    };
  }

  /** Returns the endpoint that IPVS picks for a connection. */
  balance(connection: Connection): string | undefined {
    return this.ipvs.connect(connection);
  }

  /** Returns every possible outcome for a connection's first packet. */
  possibleOutcomes(connection: Connection): PacketOutcome[] {
    return tracePacket(this.rules, firstPacket(connection), { addresses: [node.address] });
  }
}

/**
 * Returns a packet's final destination, such as `10.244.1.4:8080`, or undefined if it wasn't
 * accepted.
 */
export function getEndpoint({ verdict, destination, port }: PacketOutcome): string | undefined {
  return verdict === 'ACCEPT' ? `${destination}:${port}` : undefined;
}
