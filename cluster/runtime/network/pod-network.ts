import type { Socket as UdpSocket } from 'node:dgram';
import type { Duplex } from 'node:stream';
import type { HostAlias, PodDNSConfig } from 'course/kit';
import type { PeerPort, Surroundings } from '../shim/messages.ts';
import { DatagramSockets } from './datagram-sockets.ts';
import { findHostPort, type HostPort, listReachable } from './host-ports.ts';
import { joinStreams } from './join-streams.ts';
import { listNodePorts, listPeerPorts } from './list-peer-ports.ts';
import { nameHosts } from './name-hosts.ts';
import type { NameServer } from './name-server.ts';
import { relayDatagrams } from './relay-datagrams.ts';
import { resolverSettings } from './resolver-settings.ts';

/** A Service as Pods can reach it. */
export interface ServicePlace {
  readonly name: string;
  readonly namespace: string;
  /** 127.96.x.y; Services without an address are left out. */
  readonly address: string;
  readonly ports: readonly number[];
  /** Those for datagrams. */
  readonly datagrams?: readonly number[];
  /** Those by which each node lets callers from outside in. */
  readonly nodePorts?: readonly number[];
  readonly nodeDatagrams?: readonly number[];
}

/** A Pod as others can reach it. */
export interface PodPlace {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  readonly address: string;
  /** The TCP ports that its containers name. */
  readonly ports: readonly number[];
  /** The UDP ports on which it hears datagrams. */
  readonly datagrams?: readonly number[];
  /** Ports that programs of people listen on, on all addresses: nobody else's can be reached at them from this Pod. */
  readonly taken: readonly number[];
  /** The address of its node, and the ports there that lead to it. */
  readonly node?: string | undefined;
  readonly hostPorts?: readonly HostPort[];
  /** What it calls itself. */
  readonly hostname: string;
  /** The name of a group of Pods, which is a part of its long name. */
  readonly subdomain?: string | undefined;
  /** How its programs look up names. */
  readonly dnsPolicy?: string | undefined;
  readonly dnsConfig?: PodDNSConfig | undefined;
  /** Names that its spec adds. */
  readonly hostAliases?: readonly HostAlias[] | undefined;
  /** Its program sees the address `caller`. */
  dial(port: number, caller?: string): Promise<Duplex>;
  /** Gives a socket from which datagrams reach it at 127.0.0.1. */
  dialDatagrams?(caller?: string): Promise<UdpSocket>;
  /** Tells it whom it can reach. */
  know?(surroundings: Surroundings): void;
}

/** Connects with the Pod behind a Service's address. Rejects when there is none. */
export type DialService = (fromPodUid: string, address: string, port: number) => Promise<Duplex>;

/** Finds the Pod behind a Service's address for datagrams. Rejects when there is none. */
export type RouteDatagrams = (fromPodUid: string, door: PeerPort) => Promise<PeerPort>;

/** What a network can be given besides the way to Services. */
export interface NetworkOptions {
  readonly routeDatagrams?: RouteDatagrams;
  /** The addresses of all nodes. */
  readonly nodes?: readonly string[];
}

/** The network of a cluster: all machines have it in common. */
export class PodNetwork {
  /** Called when somebody has come, gone or changed. */
  onChange = (): void => {};
  readonly #dialService: DialService;
  readonly #options: NetworkOptions;
  readonly #pods = new Map<string, PodPlace>();
  #services: readonly ServicePlace[] = [];
  #telling: NodeJS.Immediate | undefined;
  #nameServer: NameServer | undefined;
  readonly #sockets = new DatagramSockets();

  constructor(dialService: DialService, options: NetworkOptions = {}) {
    this.#dialService = dialService;
    this.#options = options;
  }

  /** All Pods that run. */
  get pods(): readonly PodPlace[] {
    return [...this.#pods.values()];
  }

  /** Who knows the names; without one, each Pod has a list of the Services. */
  get nameServer(): NameServer | undefined {
    return this.#nameServer;
  }

  setNameServer(server: NameServer): void {
    this.#nameServer = server;
    this.#change();
  }

  /** All Services that there are now. */
  setServices(services: readonly ServicePlace[]): void {
    this.#services = services;
    this.#change();
  }

  /** A Pod has come, or has other ports. */
  join(pod: PodPlace): void {
    this.#pods.set(pod.uid, pod);
    this.#change();
  }

  /** A Pod has gone. */
  leave(uid: string): void {
    if (this.#pods.delete(uid)) this.#change();
  }

  /** Connects with a port of the Pod that has this address, for the Pod with the address `caller`. */
  async dialPod(address: string, port: number, caller?: string): Promise<Duplex> {
    const pod = this.pods.find((each) => each.address === address);
    if (!pod) throw new Error(`there is no Pod with the address ${address}`);
    return pod.dial(port, caller);
  }

  /** Somebody in a Pod has called an address: connects both. */
  async answer(fromPodUid: string, { address, port }: PeerPort, caller: Duplex): Promise<void> {
    if (address === this.#nameServer?.address) return this.#nameServer.answerStream(caller);
    await joinStreams(caller, this.dial(fromPodUid, address, port));
  }

  /** Connects with a Pod, a port of a node or a Service, for somebody near this Pod. Rejects for any other address. */
  dial(fromPodUid: string, address: string, port: number): Promise<Duplex> {
    const found = this.#findPod({ address, port }, fromPodUid);
    const caller = this.#pods.get(fromPodUid)?.address;
    return found
      ? found.pod.dial(found.port, caller)
      : this.#dialService(fromPodUid, address, port);
  }

  /** To this socket processes of a Pod send datagrams for somebody else: passes them on. */
  answerDatagrams(fromPodUid: string, door: PeerPort, socket: UdpSocket): void {
    if (door.address === this.#nameServer?.address) {
      this.#nameServer.answerDatagrams(socket);
      return;
    }
    this.#sockets.add(fromPodUid, door, socket);
    relayDatagrams(socket, async () => {
      const end = this.#findPod(door, fromPodUid);
      const place = end ? undefined : await this.#options.routeDatagrams?.(fromPodUid, door);
      const { pod, port } = end ?? this.#findPod(place ?? door, fromPodUid) ?? {};
      const way = await pod?.dialDatagrams?.(this.#pods.get(fromPodUid)?.address);
      if (!way || !port) throw new Error(`nobody hears datagrams at ${door.address}`);
      return { socket: way, port };
    });
  }

  /** The Pod at an address of its own, or at a port of its node. */
  #findPod(door: PeerPort, fromPodUid: string): { pod: PodPlace; port: number } | undefined {
    const pod = this.pods.find(({ address }) => address === door.address);
    if (pod) return { pod, port: door.port };
    return findHostPort(this.pods, door, this.#pods.get(fromPodUid));
  }

  /** Many changes come at once, and each Pod is told once. */
  #change(): void {
    this.#telling ??= setImmediate(() => {
      this.#telling = undefined;
      for (const pod of this.#pods.values()) this.#tell(pod);
      this.onChange();
    });
  }

  #tell(pod: PodPlace): void {
    const others = this.pods.filter(({ uid, address }) => uid !== pod.uid && address !== '');
    const server = this.#nameServer;
    const names = server && { address: server.address, ports: [53], datagrams: [53] };
    const nodePorts = listNodePorts(this.#services, this.#options.nodes ?? []);
    const places = [...this.#services, ...nodePorts, ...others, ...(names ? [names] : [])];
    const doors = [...places.flatMap(listPeerPorts), ...listReachable(this.pods, pod)].filter(
      ({ port }) => !pod.taken.includes(port),
    );
    this.#sockets.keep(pod.uid, doors);
    pod.know?.({
      doors,
      hosts: nameHosts(pod, server ? [] : this.#services),
      ...(server && { names: resolverSettings(server.address, pod) }),
    });
  }
}
