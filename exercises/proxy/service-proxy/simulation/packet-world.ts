import { type PacketOutcome, type Random, seededRandom } from 'course/kit';
import type { Choice, Frame, SimulationRun } from '#simulation';
import { node, web } from './cluster/addresses.ts';
import { type Cluster, clusterChanges, firstCluster } from './cluster/cluster.ts';
import {
  type Call,
  type Connection,
  callers,
  callOf,
  connectionSentence,
  drawCall,
} from './cluster/connection.ts';
import { goalOf, KubeProxy } from './kube-proxy.ts';
import { packetPicture } from './packet-picture.ts';
import type { IpvsPart, ProxyPart } from './parts.ts';
import {
  crowd,
  otherDestination,
  otherSender,
  type ReaderView,
  readerChoices,
} from './reader-choices.ts';
import { SearchCosts } from './search-cost.ts';
import { crowdSentence, Tally } from './tally.ts';
import { arrival, ipvsPassage } from './walk/arrival.ts';
import type { Passage } from './walk/passage.ts';
import { walkOf } from './walk/walk.ts';

/** One node, its rules, and the connections to web that come past them. */
export class PacketWorld implements SimulationRun {
  private connection: Connection = { number: 0, sender: 'shop', destination: 'cluster-ip' };
  private cluster: Cluster = firstCluster;
  private readonly random: Random;
  private readonly proxy: KubeProxy;
  private readonly tally = new Tally();
  private readonly costs: SearchCosts;
  /** How the present one will end. */
  private outcome!: PacketOutcome;
  private passages: readonly Passage[] = [];
  /** What the coming steps do with this connection. */
  private ahead: (() => void)[] = [];
  /** Once the reader chooses who calls, chance does no more. */
  private inHand = false;
  private said: string[];

  constructor(part: ProxyPart, ipvs: IpvsPart, seed: number) {
    this.random = seededRandom(seed);
    this.proxy = new KubeProxy(part, ipvs, this.random);
    this.costs = new SearchCosts(ipvs);
    this.proxy.sync(this.cluster);
    this.said = [
      `Node ${node.name} has rules for ${this.cluster.services} Services. One of them is web, with cluster IP ${web.clusterIP} and node port ${web.nodePort}. Its Pods are a on this node, b on n2 and c on n3.`,
    ];
    this.open(this.connection);
  }

  step(): void {
    this.said = [];
    const next = this.ahead.shift();
    if (next) next();
    else this.open(this.inHand ? this.connection : drawCall(this.random, this.cluster.pods));
  }

  choices(): Choice[] {
    return readerChoices(this.view);
  }

  choose(id: string): void {
    this.said = [];
    if (id === 'crowd') this.openCrowd();
    else if (id === 'sender' || id === 'destination') this.redirect(id);
    else this.changeCluster(id);
  }

  frame(): Frame {
    const { connection, cluster, passages, tally } = this;
    const costs = this.costs.of(connection.destination);
    const { isRunning: isProxyRunning } = this.proxy;
    const scene = { connection, cluster, isProxyRunning, passages, tally, costs };
    return { sentences: this.said, picture: packetPicture(scene) };
  }

  private get view(): ReaderView {
    const { connection: call, cluster, proxy } = this;
    return { call, cluster, isProxyRunning: proxy.isRunning };
  }

  /** Opens a connection; the one under way is forgotten. */
  private open(call: Call): void {
    this.connection = { ...call, number: this.connection.number + 1 };
    this.passages = [];
    this.said.push(connectionSentence(this.connection));
    this.outcome = this.proxy.walk(this.connection);
    this.ahead = [
      ...walkOf(this.proxy.rules, this.outcome).map((passage) => () => this.pass(passage)),
      () => this.arrive(),
      () => this.compare(),
    ];
    this.ahead.shift()!();
    this.recount();
  }

  private pass(passage: Passage): void {
    this.passages = [...this.passages, passage];
    this.said.push(passage.sentence);
  }

  private arrive(): void {
    this.tally.add('iptables', goalOf(this.outcome));
    this.pass(arrival(this.outcome, this.cluster.pods));
  }

  /** The same packet under ipvs, and what it costs to find web in each mode. */
  private compare(): void {
    const goal = this.proxy.balance(this.connection);
    this.tally.add('ipvs', goal);
    this.pass(ipvsPassage(goal, this.connection, this.proxy.written));
    this.count();
  }

  /** Once the table is there, it is kept complete. */
  private recount(): void {
    if (!this.costs.isEmpty) this.count();
  }

  private count(): void {
    const { connection, proxy } = this;
    const ways = proxy.waysOf(connection);
    this.said.push(...this.costs.count(proxy.written.services, connection.destination, ways));
  }

  private openCrowd(): void {
    const goals = this.proxy.share(this.connection, crowd);
    for (const mode of ['iptables', 'ipvs'] as const) {
      for (const goal of goals[mode]) this.tally.add(mode, goal);
      this.said.push(crowdSentence(mode, goals[mode], this.cluster.pods));
    }
    this.connection = { ...this.connection, number: this.connection.number + crowd };
  }

  private redirect(id: 'sender' | 'destination'): void {
    this.inHand = true;
    const { connection, cluster } = this;
    this.open(id === 'sender' ? otherSender(connection, cluster) : otherDestination(connection));
  }

  private changeCluster(id: string): void {
    const change = clusterChanges(this.cluster).find((each) => each.id === id);
    if (change) this.cluster = change.cluster;
    else this.proxy.isRunning = !this.proxy.isRunning;
    this.proxy.sync(this.cluster);
    this.said.push(...(change ? [change.sentence] : []), this.proxy.news);
    this.recount();
    const { sender, destination } = this.connection;
    this.open(callOf(callers(this.cluster.pods).includes(sender) ? sender : 'shop', destination));
  }
}
