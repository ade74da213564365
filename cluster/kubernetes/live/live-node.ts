import type { Clock, Packet, PacketOutcome, Random } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#small-cluster';
import type { Access } from '../apiserver/access.ts';
import type { Cluster } from '../cluster.ts';
import { KubeProxy } from '../components/kube-proxy/kube-proxy.ts';
import { clusterSources } from '../components/kubelet/cluster-sources.ts';
import { Kubelet } from '../components/kubelet/kubelet.ts';
import type { MachineDescription } from '../components/kubelet/node-description.ts';
import { findAccounts } from '../components/kubelet/pod-accounts.ts';
import { OrderingRuntime } from '../node/ordering/ordering-runtime.ts';
import type { ClusterParts } from '../parts.ts';
import type { ClusterAddresses } from './addresses.ts';

/** For the scheduler. A Pod is a process or two, so a usual computer carries so many. */
const capacity = { cpu: '4', memory: '8Gi', 'ephemeral-storage': '40Gi', pods: '40' };

/** What a node of a live cluster is given. */
export interface LiveNodeSettings {
  readonly parts: ClusterParts;
  readonly cluster: Cluster;
  readonly clock: Clock;
  readonly random: Random;
  /** `node-1` is number 1. */
  readonly number: number;
  readonly addresses: ClusterAddresses;
  /** What the books of its containers were before the core was started anew. */
  readonly saved: string | undefined;
  /** Whether its machine was off since then. */
  readonly rebooted: boolean;
  readonly description: MachineDescription;
  /** How Pods come in at the apiserver. */
  readonly access: Access;
  /** Whether the apiserver has a seat for the renewal of a node's lease. */
  readonly mayRenew: (node: string) => boolean;
}

/** A node whose containers are real: a kubelet and kube-proxy here, and a machine somewhere else that does what they want. */
export class LiveNode {
  readonly name: string;
  readonly #settings: LiveNodeSettings;
  readonly #runtime: OrderingRuntime;
  #kubelet!: Kubelet;
  #proxy!: KubeProxy;
  #isCut = false;

  constructor(settings: LiveNodeSettings) {
    const { cluster, clock, random, number, addresses, saved } = settings;
    this.name = `node-${number}`;
    this.#settings = settings;
    const network = addresses.podsOf(number);
    this.#runtime = new OrderingRuntime({ clock, random, network, ...(saved && { saved }) });
    if (settings.rebooted) this.#runtime.reboot();
    cluster.joinRestartable(this.name, (caches) => {
      const { parts } = settings;
      const { name } = this;
      const accounts = findAccounts(settings.access, caches, clock);
      this.#proxy = new KubeProxy(parts['proxy/service-proxy'], name, caches, addresses.pods);
      this.#kubelet = new Kubelet({
        parts,
        node: name,
        caches,
        clock,
        client: cluster.clientOf(name),
        events: cluster.eventsOf(name),
        runtime: this.#runtime,
        books: this.#runtime.books,
        answers: this.#runtime.answers,
        machine: () => this.#describe(),
        sources: clusterSources(
          caches,
          () => capacity,
          accounts && ((pod, wish) => accounts.find(pod, wish)),
        ),
        description: () => settings.description,
        mayRenew: () => settings.mayRenew(name),
      });
      if (this.#isCut) this.#kubelet.cut();
      const turn = () => {
        if (this.#isCut) return;
        // The kubelet fills their common caches, but it can be stopped.
        caches.catchUp(['services', 'endpointslices']);
        this.#proxy.turn();
      };
      return [this.#kubelet, { name: this.#proxy.name, turn }];
    });
  }

  get isCut(): boolean {
    return this.#isCut;
  }

  /** Nobody hears of it, and it hears of nobody. Its containers go on. */
  cut(): void {
    this.#isCut = true;
    this.#kubelet.cut();
  }

  reconnect(): void {
    this.#isCut = false;
    this.#kubelet.reconnect();
  }

  hear(news: readonly MachineEvent[]): void {
    this.#runtime.hear(news);
  }

  takeOrders(): MachineCommand[] {
    return this.#runtime.takeOrders();
  }

  get hasUnsavedImages(): boolean {
    return this.#runtime.books.hasUnsavedImages;
  }

  /** The books of its containers, for the next core. */
  save(): string {
    return this.#runtime.save();
  }

  /** Where a connection ends that somebody on this node opens, each end with its probability. */
  dial({ destination, ...packet }: Packet): PacketOutcome[] {
    // Rules of NodePorts leave out 127.0.0.0/8, to which our real addresses belong.
    const own = `192.168.0.${this.#settings.number}`;
    const called = destination === this.address ? own : destination;
    const now = this.#settings.clock.now();
    return this.#proxy.connect({ ...packet, destination: called }, own, now);
  }

  /** The connection has come to one of these ends. */
  remember(end: PacketOutcome): void {
    this.#proxy.remember(end, this.#settings.clock.now());
  }

  /** Where its NodePorts are. */
  get address(): string {
    return this.#settings.addresses.nodeOf(this.#settings.number);
  }

  #describe() {
    return {
      capacity,
      addresses: [
        { type: 'InternalIP', address: this.address },
        { type: 'Hostname', address: this.name },
      ],
      available: {},
      errors: [],
    };
  }
}
