import { type PacketOutcome, type Random, seededRandom } from 'course/kit';
import { type Choice, type Frame, type SimulationRun, t } from '#simulation';
import {
  burstSize,
  type ChoiceState,
  getChoices,
  withNextSender,
  withOtherDestination,
} from './choices.ts';
import { node, web } from './cluster/addresses.ts';
import { type Cluster, clusterChanges, initialCluster } from './cluster/cluster.ts';
import {
  availableSenders,
  type Connection,
  createRoute,
  describeConnection,
  type Route,
  randomRoute,
} from './cluster/connection.ts';
import { buildPacketPanels, drawPacket } from './draw-packet.ts';
import { getEndpoint, KubeProxy } from './kube-proxy.ts';
import type { IpvsPart, ProxyPart } from './parts.ts';
import { SearchCosts } from './search-cost.ts';
import { describeBurst, Tally } from './tally.ts';
import { buildTrace } from './trace/build-trace.ts';
import { describeDelivery, describeIpvsDelivery } from './trace/describe-delivery.ts';
import type { TraceEntry } from './trace/trace-entry.ts';

/**
 * A simulated node whose iptables rules route connections to the web Service. Opening a connection
 * traces its first packet and queues up the steps that reveal the trace: the rules, the delivery
 * and, if the user asks for it, a comparison with IPVS, kube-proxy's hash table mode.
 */
export class PacketWorld implements SimulationRun {
  private connection: Connection = { number: 0, sender: 'shop', destination: 'cluster-ip' };
  /** The number of connections so far, including those of bursts, which aren't traced. */
  private openedCount = 0;
  private cluster: Cluster = initialCluster;
  private readonly random: Random;
  private readonly proxy: KubeProxy;
  private tally = new Tally();
  private readonly costs: SearchCosts;
  /** The outcome of the current connection, which is decided when it opens. */
  private outcome!: PacketOutcome;
  private trace: readonly TraceEntry[] = [];
  private showsIpvs = false;
  /** Where IPVS sends the current connection, once that has been revealed. */
  private ipvsResult: TraceEntry | undefined;
  /** The remaining steps for the current connection. */
  private pendingSteps: (() => void)[] = [];
  /** Set once the user picks a client or an address. From then on, connections aren't random. */
  private isManual = false;
  private narration: string[];

  constructor(part: ProxyPart, ipvs: IpvsPart, seed: number) {
    this.random = seededRandom(seed);
    this.proxy = new KubeProxy(part, ipvs, this.random);
    this.costs = new SearchCosts(ipvs);
    this.proxy.sync(this.cluster);
    this.narration = [
      t(
        'Node {name} has rules for {services} Services. One of them is web, with cluster IP {clusterIP} and node port {nodePort}. Its Pods are a on this node, b on n2 and c on n3.',
        {
          name: node.name,
          services: this.cluster.services,
          clusterIP: web.clusterIP,
          nodePort: web.nodePort,
        },
      ),
    ];
    this.open(this.connection);
  }

  step(): void {
    this.narration = [];
    const next = this.pendingSteps.shift();
    if (next) next();
    else this.open(this.isManual ? this.connection : randomRoute(this.random, this.cluster.pods));
  }

  choices(): Choice[] {
    return getChoices(this.view);
  }

  choose(id: string): void {
    this.narration = [];
    if (id === 'crowd') this.openBurst();
    else if (id === 'ipvs') this.toggleIpvs();
    else if (id === 'sender' || id === 'destination') this.changeRoute(id);
    else this.changeCluster(id);
  }

  frame(): Frame {
    const { connection, trace, ipvsResult, tally } = this;
    const costs = this.costs.of(connection.destination);
    const view = { ...this.view, connection, trace, ipvsResult, tally, costs };
    return {
      sentences: this.narration,
      picture: drawPacket(view),
      panels: buildPacketPanels(view),
    };
  }

  private get view(): ChoiceState {
    const { connection: route, cluster, proxy, showsIpvs } = this;
    return { route, cluster, isProxyRunning: proxy.isRunning, showsIpvs };
  }

  /** Opens a connection, abandoning the current one. */
  private open(route: Route): void {
    this.connection = { ...route, number: ++this.openedCount };
    this.trace = [];
    this.ipvsResult = undefined;
    this.narration.push(describeConnection(this.connection));
    this.outcome = this.proxy.traceFirstPacket(this.connection);
    this.pendingSteps = [
      ...buildTrace(this.proxy.rules, this.outcome).map((entry) => () => this.appendToTrace(entry)),
      () => this.deliver(),
      ...(this.showsIpvs ? [() => this.compareWithIpvs()] : []),
    ];
    this.pendingSteps.shift()!();
    this.refreshCosts();
  }

  private appendToTrace(entry: TraceEntry): void {
    this.trace = [...this.trace, entry];
    this.narration.push(entry.sentence);
  }

  private deliver(): void {
    this.tally.add('iptables', getEndpoint(this.outcome), this.cluster.pods);
    this.appendToTrace(describeDelivery(this.outcome, this.cluster.pods));
  }

  /** Shows where IPVS sends the same packet, and the cost of finding web in each mode. */
  private compareWithIpvs(): void {
    const endpoint = this.proxy.balance(this.connection);
    this.tally.add('ipvs', endpoint, this.cluster.pods);
    this.ipvsResult = describeIpvsDelivery(endpoint, this.connection, this.proxy.syncedCluster);
    this.narration.push(this.ipvsResult.sentence);
    this.measureCosts();
  }

  /** Restarts the counts, so that both modes count the same connections. */
  private toggleIpvs(): void {
    this.showsIpvs = !this.showsIpvs;
    this.tally = new Tally();
    this.narration.push(
      this.showsIpvs
        ? t('Each connection now also goes through IPVS. The counts start over.')
        : t('Connections now go only through iptables. The counts start over.'),
    );
    this.open(this.connection);
  }

  /** Keeps the cost table up to date once it has appeared. */
  private refreshCosts(): void {
    if (this.showsIpvs && !this.costs.isEmpty) this.measureCosts();
  }

  private measureCosts(): void {
    const { connection, proxy } = this;
    const outcomes = proxy.possibleOutcomes(connection);
    this.narration.push(
      ...this.costs.measure(proxy.syncedCluster.services, connection.destination, outcomes),
    );
  }

  private openBurst(): void {
    const endpoints = this.proxy.distribute(this.connection, burstSize);
    for (const mode of ['iptables', 'ipvs'] as const) {
      if (mode === 'ipvs' && !this.showsIpvs) continue;
      for (const endpoint of endpoints[mode]) this.tally.add(mode, endpoint, this.cluster.pods);
      this.narration.push(describeBurst(mode, endpoints[mode], this.cluster.pods));
    }
    this.openedCount += burstSize;
  }

  private changeRoute(id: 'sender' | 'destination'): void {
    this.isManual = true;
    const { connection, cluster } = this;
    this.open(
      id === 'sender' ? withNextSender(connection, cluster) : withOtherDestination(connection),
    );
  }

  private changeCluster(id: string): void {
    const change = clusterChanges(this.cluster).find((each) => each.id === id);
    if (change) this.cluster = change.cluster;
    else this.proxy.isRunning = !this.proxy.isRunning;
    this.proxy.sync(this.cluster);
    this.narration.push(...(change ? [change.sentence] : []), this.proxy.syncMessage);
    this.refreshCosts();
    const { sender, destination } = this.connection;
    this.open(
      createRoute(
        availableSenders(this.cluster.pods).includes(sender) ? sender : 'shop',
        destination,
      ),
    );
  }
}
