import { type Packet, type PacketOutcome, parseIptables, tracePacket } from 'course/kit';
import { onAnyChange } from '#kubernetes-logic';
import type { Component } from '../../component.ts';
import type { Caches } from '../../manager/caches.ts';
import type { ClusterParts } from '../../parts.ts';
import { RecentLists } from './recent-lists.ts';

/**
 * kube-proxy ignores Services with any of these labels. Upstream: kubernetes
 * cmd/kube-proxy/app/server.go.
 */
const ignoredLabels = ['service-proxy-name', 'headless'].map(
  (name) => `service.kubernetes.io/${name}`,
);

/**
 * One node's kube-proxy. Keeps the simulated iptables rules in sync with Services and
 * EndpointSlices.
 */
export class KubeProxy implements Component {
  readonly name = 'kube-proxy';
  readonly #part: ClusterParts['proxy/service-proxy'];
  readonly #node: string;
  readonly #caches: Caches;
  readonly #clusterCIDR: string;
  #rules = parseIptables('');
  #isStale = true;
  readonly #recent = new RecentLists();

  /** `clusterCIDR` is the Pod network. */
  constructor(
    part: ClusterParts['proxy/service-proxy'],
    node: string,
    caches: Caches,
    clusterCIDR = '10.244.0.0/16',
  ) {
    this.#clusterCIDR = clusterCIDR;
    this.#part = part;
    this.#node = node;
    this.#caches = caches;
    const markStale = () => {
      this.#isStale = true;
    };
    onAnyChange(caches.of('services'), markStale);
    onAnyChange(caches.of('endpointslices'), markStale);
  }

  /**
   * Regenerates the rules if anything has changed. If they don't parse, throws IptablesError and
   * keeps the old rules.
   */
  turn(): void {
    if (!this.#isStale) return;
    const services = this.#caches
      .of('services')
      .list()
      .filter(({ metadata: { labels = {} } }) => !ignoredLabels.some((label) => label in labels));
    const slices = this.#caches.of('endpointslices');
    const node = { name: this.#node, clusterCIDR: this.#clusterCIDR };
    this.#rules = parseIptables(this.#part.iptablesRules(services, slices.list(), node));
    this.#isStale = false;
  }

  /**
   * Traces a connection's first packet and returns every possible outcome with its probability.
   * `now` is in milliseconds.
   */
  connect(packet: Packet, address: string, now = 0): PacketOutcome[] {
    const recent = this.#recent.getAges(now);
    return tracePacket(this.#rules, packet, { addresses: [address], recent });
  }

  /** Records the outcome that actually happened, for session affinity. */
  remember({ remembered, source }: PacketOutcome, now: number): void {
    this.#recent.record(remembered, source, now);
  }
}
