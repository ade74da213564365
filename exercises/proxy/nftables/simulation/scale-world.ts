import type { Random } from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  msg,
  nextAfter,
  plural,
  type SimulationRun,
  t,
} from '#simulation';
import { drawComparison } from './draw-comparison.ts';
import { formatLines, formatNumber, formatRules, formatServices } from './format-counts.ts';
import type { NftablesPart } from './nftables-proxy.ts';
import { modes, type Path } from './proxy.ts';
import { initialPods, SampleCluster } from './sample-cluster.ts';
import { webIP, webPodIPs } from './services.ts';

const targets = [
  {
    ip: webIP,
    label: msg('send packets to web'),
    opening: msg('A client connects to web in the cluster with {services}.'),
    caption: msg('to web, with {services}'),
  },
  {
    ip: '203.0.113.9',
    label: msg('send packets to the internet'),
    opening: msg('A client connects to the internet in the cluster with {services}.'),
    caption: msg('to the internet, with {services}'),
  },
];

const verdictMessages: Readonly<Record<Path['verdict'], string>> = {
  dnat: msg('{mode} checks {rules}, and the packet is sent to {endpoint}.'),
  untouched: msg('{mode} checks {rules}, and the packet is left unchanged.'),
  reject: msg('{mode} checks {rules}, and the packet is rejected.'),
  drop: msg('{mode} checks {rules}, and the packet is dropped.'),
};

/** Sends the same packets and updates to a small cluster and a large one. */
export class ScaleWorld implements SimulationRun {
  #sentences = [
    t('The Service web has {count} Pods. No packets have been sent yet.', { count: initialPods }),
  ];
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
      createChoice(
        'add',
        t('scale::add a Pod to web'),
        isFull && t('scale::It already has {count} Pods.', { count: this.#pods }),
      ),
      createChoice(
        'remove',
        t('scale::remove a Pod from web'),
        this.#pods === 0 && t('scale::It has no Pods.'),
      ),
      createChoice('target', t(nextAfter(targets, this.#target).label)),
    ];
  }

  choose(id: string): void {
    if (id === 'target') this.#switchTarget();
    else this.#scaleWeb(this.#pods + (id === 'add' ? 1 : -1));
  }

  frame(): Frame {
    return {
      sentences: this.#sentences,
      ...drawComparison(this.#clusters, this.#latest, this.#target.caption),
    };
  }

  #send(cluster: SampleCluster): string[] {
    this.#latest = cluster;
    const paths = cluster.send(this.#target.ip, this.random.next());
    return [
      t(this.#target.opening, { services: formatServices(cluster.services) }),
      ...modes.map((mode) => {
        const { verdict, chains, endpoint = '' } = paths[mode];
        return t(verdictMessages[verdict], { mode, rules: formatRules(chains.length), endpoint });
      }),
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
      return t('With {services}, iptables needs {lines}, and nftables needs {count}.', {
        services: formatServices(cluster.services),
        lines: formatLines(iptables),
        count: formatNumber(nftables),
      });
    });
    this.#sentences = [
      plural(
        'web now has {count} Pod, so kube-proxy sends an update.',
        'web now has {count} Pods, so kube-proxy sends an update.',
        pods,
      ),
      ...updates,
    ];
  }
}
