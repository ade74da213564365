import type { Random } from 'course/kit';
import { type Choice, createChoice, type Frame, nextAfter, type SimulationRun } from '#simulation';
import { describeVerdict, drawComparison, formatCount } from './draw-comparison.ts';
import type { NftablesPart } from './nftables-proxy.ts';
import { modes } from './proxy.ts';
import { initialPods, SampleCluster } from './sample-cluster.ts';
import { webIP, webPodIPs } from './services.ts';

const targets = [
  { name: 'web', ip: webIP },
  { name: 'the internet', ip: '203.0.113.9' },
];

/** Sends the same packets and updates to a small cluster and a large one. */
export class ScaleWorld implements SimulationRun {
  #sentences = [`The Service web has ${initialPods} Pods. No packets have been sent yet.`];
  #pods = initialPods;
  #target = targets[0]!;
  /** The cluster that got the latest packet. */
  #latest: SampleCluster | undefined;
  readonly #clusters: readonly SampleCluster[];

  constructor(
    part: NftablesPart,
    private readonly random: Random,
  ) {
    this.#clusters = [10, 10_000].map((services) => new SampleCluster(services, part));
  }

  step(): void {
    this.#sentences = this.#send(nextAfter(this.#clusters, this.#latest));
  }

  choices(): Choice[] {
    const isFull = this.#pods === webPodIPs.length;
    return [
      createChoice('add', 'add a Pod to web', isFull && `It already has ${this.#pods} Pods.`),
      createChoice('remove', 'remove a Pod from web', this.#pods === 0 && 'It has no Pods.'),
      createChoice('target', `send packets to ${nextAfter(targets, this.#target).name}`),
    ];
  }

  choose(id: string): void {
    if (id === 'target') this.#switchTarget();
    else this.#scaleWeb(this.#pods + (id === 'add' ? 1 : -1));
  }

  frame(): Frame {
    return {
      sentences: this.#sentences,
      ...drawComparison(this.#clusters, this.#latest, this.#target.name),
    };
  }

  #send(cluster: SampleCluster): string[] {
    this.#latest = cluster;
    const paths = cluster.send(this.#target.ip, this.random.next());
    return [
      `A client connects to ${this.#target.name} in the cluster with ${formatCount(cluster.services, 'Service')}.`,
      ...modes.map(
        (mode) =>
          `${mode} checks ${formatCount(paths[mode].chains.length, 'rule')}, and the packet is ${describeVerdict(paths[mode]).text}.`,
      ),
    ];
  }

  /** Sends a packet in both clusters, so that the table never mixes destinations. */
  #switchTarget(): void {
    this.#target = nextAfter(targets, this.#target);
    this.#sentences = this.#clusters.flatMap((cluster) => this.#send(cluster));
  }

  #scaleWeb(pods: number): void {
    this.#pods = pods;
    const updates = this.#clusters.map((cluster) => {
      const { iptables, nftables } = cluster.scaleWeb(pods);
      return `With ${formatCount(cluster.services, 'Service')}, iptables needs ${formatCount(iptables, 'line')}, and nftables needs ${nftables.toLocaleString('en-US')}.`;
    });
    this.#sentences = [
      `web now has ${formatCount(pods, 'Pod')}, so kube-proxy sends an update.`,
      ...updates,
    ];
  }
}
