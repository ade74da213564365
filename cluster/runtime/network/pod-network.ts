import type { Socket as UdpSocket } from 'node:dgram';
import type { Duplex } from 'node:stream';
import type { Peer } from '../../kubernetes/components/network-policy/question.ts';
import type { PeerPort } from '../shim/messages.ts';
import { DatagramSockets } from './datagram-sockets.ts';
import { destinationOf, Firewall, peerOf, type Route } from './firewall.ts';
import { findHostPort, listReachable } from './host-ports.ts';
import { joinStreams } from './join-streams.ts';
import { listNodePorts, listPeerPorts, type Reachable } from './list-peer-ports.ts';
import { nameHosts } from './name-hosts.ts';
import type { NameServer } from './name-server.ts';
import type { PodPlace, ServicePlace } from './places.ts';
import { relayDatagrams } from './relay-datagrams.ts';
import { resolverSettings } from './resolver-settings.ts';

/** A port in a Pod. */
interface PodPort {
  readonly pod: PodPlace;
  readonly port: number;
}

/** Connects with the Pod behind a Service's address. Rejects when there is none. */
export type DialService = (
  fromPodUid: string,
  address: string,
  port: number,
  client?: Peer,
) => Promise<Duplex>;

/** Finds the Pod behind a Service's address for datagrams. Rejects when there is none. */
export type RouteDatagrams = (fromPodUid: string, door: PeerPort) => Promise<PeerPort>;

/** What a network can be given besides the way to Services. */
export interface NetworkOptions {
  readonly routeDatagrams?: RouteDatagrams;
  /** The addresses of all nodes. */
  readonly nodes?: readonly string[];
  /** Absent: nothing is dropped. */
  readonly firewall?: Firewall;
}

/** The network of a cluster: all machines have it in common. */
export class PodNetwork {
  /** Called when somebody has come, gone or changed. */
  onChange = (): void => {};
  readonly #dialService: DialService;
  readonly #options: NetworkOptions;
  readonly #firewall: Firewall;
  readonly #pods = new Map<string, PodPlace>();
  #services: readonly ServicePlace[] = [];
  #telling: NodeJS.Immediate | undefined;
  #nameServer: NameServer | undefined;
  readonly #sockets = new DatagramSockets();

  constructor(dialService: DialService, options: NetworkOptions = {}) {
    this.#dialService = dialService;
    this.#options = options;
    this.#firewall = options.firewall ?? new Firewall(async () => null);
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

  /** Connects with a port of the Pod that has this address, for the Pod with the address `caller`. Policies judge it if it has a `client`. */
  async dialPod(address: string, port: number, caller?: string, client?: Peer): Promise<Duplex> {
    const pod = this.pods.find((each) => each.address === address);
    if (!pod) throw new Error(`there is no Pod with the address ${address}`);
    return this.enter({ pod, port }, caller, client);
  }

  /** The same for a Pod that is already found. */
  async enter({ pod, port }: PodPort, caller?: string, client?: Peer): Promise<Duplex> {
    await this.#firewall.admit(client, destinationOf({ address: pod.address, port }, pod));
    return pod.dial(port, caller);
  }

  /** Somebody in a Pod has called an address: connects both. */
  async answer(fromPodUid: string, { address, port }: PeerPort, caller: Duplex): Promise<void> {
    const from = this.#pods.get(fromPodUid);
    if (!from) return void caller.destroy();
    const server = this.#nameServer;
    if (address !== server?.address)
      return joinStreams(caller, this.dial(fromPodUid, address, port, peerOf(from)));
    await this.#admit(fromPodUid, { address, port }).then(
      () => server.answerStream(caller),
      (error) => joinStreams(caller, Promise.reject(error)),
    );
  }

  /** Connects with a Pod, a port of a node or a Service, for somebody near this Pod. Rejects for any other address. */
  dial(fromPodUid: string, address: string, port: number, client?: Peer): Promise<Duplex> {
    const found = this.#findPod({ address, port }, fromPodUid);
    const caller = this.#pods.get(fromPodUid)?.address;
    return found
      ? this.enter(found, caller, client)
      : this.#dialService(fromPodUid, address, port, client);
  }

  /** To this socket processes of a Pod send datagrams for somebody else: passes them on. */
  answerDatagrams(fromPodUid: string, door: PeerPort, socket: UdpSocket): void {
    if (door.address === this.#nameServer?.address) {
      this.#nameServer.answerDatagrams(socket, () => this.#admit(fromPodUid, door));
      return;
    }
    this.#sockets.add(fromPodUid, door, socket);
    relayDatagrams(socket, async () => {
      const end = this.#findPod(door, fromPodUid);
      const place = end ? undefined : await this.#options.routeDatagrams?.(fromPodUid, door);
      const { pod, port } = end ?? this.#findPod(place ?? door, fromPodUid) ?? {};
      if (pod && port) await this.#admit(fromPodUid, { ...door, port }, pod);
      const way = await pod?.dialDatagrams?.(this.#pods.get(fromPodUid)?.address);
      if (!way || !port) throw new Error(`nothing is listening for datagrams at ${door.address}`);
      return { socket: way, port };
    });
  }

  /** Tells each Pod anew which doors the policies close for it. */
  async applyPolicies(): Promise<void> {
    const routes = this.#firewall.isOn ? this.#listRoutes() : [];
    for (const uid of await this.#firewall.forecast(this.pods, routes)) {
      const pod = this.#pods.get(uid);
      if (pod) this.#tell(pod);
    }
  }

  #listRoutes(): Route[] {
    const doors = [...this.#listPlaces().flatMap(listPeerPorts), ...listReachable(this.pods)];
    return doors
      .filter(({ protocol }) => !protocol)
      .map((door) => {
        const { pod, port } = this.#findPod(door) ?? { port: door.port };
        return { door, to: destinationOf({ ...door, port }, pod) };
      });
  }

  async #admit(fromPodUid: string, door: PeerPort, pod?: PodPlace): Promise<void> {
    const from = this.#pods.get(fromPodUid);
    if (!from) throw new Error('the Pod has stopped');
    await this.#firewall.admit(peerOf(from), destinationOf(door, pod));
  }

  /** The Pod at an address of its own, or at a port of its node. */
  #findPod(door: PeerPort, fromPodUid = ''): PodPort | undefined {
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

  /** All whom Pods can call, but the Pod with this uid. */
  #listPlaces(but?: string): Reachable[] {
    const others = this.pods.filter(({ uid, address }) => uid !== but && address !== '');
    const server = this.#nameServer;
    const names = server && { address: server.address, ports: [53], datagrams: [53] };
    const nodePorts = listNodePorts(this.#services, this.#options.nodes ?? []);
    return [...this.#services, ...nodePorts, ...others, ...(names ? [names] : [])];
  }

  #tell(pod: PodPlace): void {
    const server = this.#nameServer;
    const places = this.#listPlaces(pod.uid);
    const doors = [...places.flatMap(listPeerPorts), ...listReachable(this.pods, pod)].filter(
      ({ port }) => !pod.taken.includes(port),
    );
    this.#sockets.keep(pod.uid, doors);
    pod.know?.({
      doors: this.#firewall.mark(pod.uid, doors),
      hosts: nameHosts(pod, server ? [] : this.#services),
      ...(server && { names: resolverSettings(server.address, pod) }),
    });
  }
}
