import { type Packet, type PacketOutcome, parseIptables, tracePacket } from 'course/kit';
import type { Component } from '../../component.ts';
import type { Caches } from '../../manager/caches.ts';
import type { ClusterParts } from '../../parts.ts';
import { RecentLists } from './recent-lists.ts';

/** Services with one of these labels are left to others. Upstream: kubernetes cmd/kube-proxy/app/server.go. */
const foreign = ['service-proxy-name', 'headless'].map((name) => `service.kubernetes.io/${name}`);

/** kube-proxy of one node: keeps the kernel's rules in line with Services and EndpointSlices. */
export class KubeProxy implements Component {
  readonly name = 'kube-proxy';
  readonly #part: ClusterParts['proxy/service-proxy'];
  readonly #node: string;
  readonly #caches: Caches;
  readonly #clusterCIDR: string;
  #rules = parseIptables('');
  #isStale = true;
  readonly #recent = new RecentLists();

  /** `clusterCIDR` is the network of all Pods. */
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
    const stale = () => {
      this.#isStale = true;
    };
    const handler = { onAdd: stale, onUpdate: stale, onDelete: stale };
    caches.of('services').addEventHandler(handler);
    caches.of('endpointslices').addEventHandler(handler);
  }

  /** Renders the rules anew when something has changed. Throws IptablesError for a text that is none; the old rules stay. */
  turn(): void {
    if (!this.#isStale) return;
    const services = this.#caches
      .of('services')
      .list()
      .filter(({ metadata: { labels = {} } }) => !foreign.some((label) => label in labels));
    const slices = this.#caches.of('endpointslices');
    const node = { name: this.#node, clusterCIDR: this.#clusterCIDR };
    this.#rules = parseIptables(this.#part.iptablesRules(services, slices.list(), node));
    this.#isStale = false;
  }

  /** What becomes of the first packet of a connection: all ends, each with its probability. `now` in milliseconds. */
  connect(packet: Packet, address: string, now = 0): PacketOutcome[] {
    const recent = this.#recent.read(now);
    return tracePacket(this.#rules, packet, { addresses: [address], recent });
  }

  /** The packet has come to this end, out of all that were possible. */
  remember({ remembered, source }: PacketOutcome, now: number): void {
    this.#recent.note(remembered, source, now);
  }
}
