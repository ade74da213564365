import type { Socket as UdpSocket } from 'node:dgram';
import type { Duplex } from 'node:stream';
import type { Peer } from '../../kubernetes/components/network-policy/query.ts';
import type { PeerPort } from '../shim/messages.ts';
import { DatagramSockets } from './datagram-sockets.ts';
import { Firewall, type Route, toPolicyDestination, toPolicyPeer } from './firewall.ts';
import { formatHostsFile } from './format-hosts-file.ts';
import { formatResolvConf } from './format-resolv-conf.ts';
import { findHostPort, listReachableHostPorts } from './host-ports.ts';
import { joinStreams } from './join-streams.ts';
import { listNodePorts, listPeerPorts, type ReachableAddress } from './list-peer-ports.ts';
import type { NameServer } from './name-server.ts';
import type { NetworkPod, NetworkService } from './network-types.ts';
import { relayDatagrams } from './relay-datagrams.ts';

interface PodPort {
  readonly pod: NetworkPod;
  readonly port: number;
}

/** Connects to a Pod behind a Service address. Rejects if there is none. */
export type DialService = (
  fromPodUid: string,
  address: string,
  port: number,
  client?: Peer,
) => Promise<Duplex>;

/** Picks a Pod behind a Service address for UDP traffic. Rejects if there is none. */
export type RouteDatagrams = (fromPodUid: string, peer: PeerPort) => Promise<PeerPort>;

export interface NetworkOptions {
  readonly routeDatagrams?: RouteDatagrams;
  /** The IP addresses of all nodes. */
  readonly nodes?: readonly string[];
  /** Without a firewall, nothing is dropped. */
  readonly firewall?: Firewall;
}

/**
 * The cluster's Pod network, shared by all nodes. It works by proxying: each Pod is sent its peers,
 * the addresses and ports that it can reach, and listens on them inside its own sandbox. When a
 * process connects to one, `handleConnection` pipes it to the destination Pod, unless a
 * NetworkPolicy blocks it.
 */
export class PodNetwork {
  /** Called after a Pod or Service is added, removed or changed. */
  onChange = (): void => {};
  readonly #dialService: DialService;
  readonly #options: NetworkOptions;
  readonly #firewall: Firewall;
  readonly #pods = new Map<string, NetworkPod>();
  #services: readonly NetworkService[] = [];
  #pendingUpdate: NodeJS.Immediate | undefined;
  #nameServer: NameServer | undefined;
  readonly #sockets = new DatagramSockets();

  constructor(dialService: DialService, options: NetworkOptions = {}) {
    this.#dialService = dialService;
    this.#options = options;
    this.#firewall = options.firewall ?? new Firewall(async () => null);
  }

  /** All running Pods. */
  get pods(): readonly NetworkPod[] {
    return [...this.#pods.values()];
  }

  /** Sets the cluster's DNS server. Without one, Services are listed in each Pod's /etc/hosts. */
  setNameServer(server: NameServer): void {
    this.#nameServer = server;
    this.#scheduleUpdate();
  }

  setServices(services: readonly NetworkService[]): void {
    this.#services = services;
    this.#scheduleUpdate();
  }

  /** Adds a Pod or updates its ports. */
  join(pod: NetworkPod): void {
    this.#pods.set(pod.uid, pod);
    this.#scheduleUpdate();
  }

  leave(uid: string): void {
    if (this.#pods.delete(uid)) this.#scheduleUpdate();
  }

  /**
   * Connects to a port of the Pod with this IP, using `caller` or its node as the source address.
   * NetworkPolicies apply only if `client` is set.
   */
  async dialPod(address: string, port: number, caller?: string, client?: Peer): Promise<Duplex> {
    const pod = this.pods.find((each) => each.address === address);
    if (!pod) throw new Error(`there is no Pod with the address ${address}`);
    return this.connectToPod({ pod, port }, caller, client);
  }

  /** Like `dialPod`, for a Pod that has already been looked up. */
  async connectToPod({ pod, port }: PodPort, caller?: string, client?: Peer): Promise<Duplex> {
    await this.#firewall.admit(client, toPolicyDestination({ address: pod.address, port }, pod));
    // Servers trust 127.0.0.1 as their own Pod, as PostgreSQL's image does without a password.
    return pod.dial(port, caller ?? pod.node);
  }

  /** Handles an outgoing connection from a Pod by joining it to its destination. */
  async handleConnection(
    fromPodUid: string,
    { address, port }: PeerPort,
    caller: Duplex,
  ): Promise<void> {
    const from = this.#pods.get(fromPodUid);
    if (!from) return void caller.destroy();
    const server = this.#nameServer;
    if (address !== server?.address)
      return joinStreams(caller, this.dial(fromPodUid, address, port, toPolicyPeer(from)));
    await this.#admit(fromPodUid, { address, port }).then(
      () => server.answerStream(caller),
      (error) => joinStreams(caller, Promise.reject(error)),
    );
  }

  /**
   * Connects to a Pod, host port or Service on behalf of this Pod. Rejects for any other address.
   */
  dial(fromPodUid: string, address: string, port: number, client?: Peer): Promise<Duplex> {
    const target = this.#findPod({ address, port }, fromPodUid);
    const caller = this.#pods.get(fromPodUid)?.address;
    return target
      ? this.connectToPod(target, caller, client)
      : this.#dialService(fromPodUid, address, port, client);
  }

  /** Forwards the datagrams that a Pod's processes send to a peer through this socket. */
  handleDatagrams(fromPodUid: string, peer: PeerPort, socket: UdpSocket): void {
    if (peer.address === this.#nameServer?.address) {
      this.#nameServer.answerDatagrams(socket, () => this.#admit(fromPodUid, peer));
      return;
    }
    this.#sockets.add(fromPodUid, peer, socket);
    relayDatagrams(socket, async () => {
      const direct = this.#findPod(peer, fromPodUid);
      const routed = direct ? undefined : await this.#options.routeDatagrams?.(fromPodUid, peer);
      const { pod, port } = direct ?? this.#findPod(routed ?? peer, fromPodUid) ?? {};
      if (pod && port) await this.#admit(fromPodUid, { ...peer, port }, pod);
      const podSocket = await pod?.dialDatagrams?.(this.#pods.get(fromPodUid)?.address);
      if (!podSocket || !port)
        throw new Error(`nothing is listening for datagrams at ${peer.address}`);
      return { socket: podSocket, port };
    });
  }

  /** Reevaluates the NetworkPolicies and updates each Pod whose blocked peers changed. */
  async applyPolicies(): Promise<void> {
    const routes = this.#firewall.isEnabled ? this.#listRoutes() : [];
    for (const uid of await this.#firewall.forecast(this.pods, routes)) {
      const pod = this.#pods.get(uid);
      if (pod) this.#updatePod(pod);
    }
  }

  #listRoutes(): Route[] {
    const peers = [
      ...this.#listAddresses().flatMap(listPeerPorts),
      ...listReachableHostPorts(this.pods),
    ];
    return peers
      .filter(({ protocol }) => !protocol)
      .map((peer) => {
        const { pod, port } = this.#findPod(peer) ?? { port: peer.port };
        return { peer, to: toPolicyDestination({ ...peer, port }, pod) };
      });
  }

  async #admit(fromPodUid: string, peer: PeerPort, pod?: NetworkPod): Promise<void> {
    const from = this.#pods.get(fromPodUid);
    if (!from) throw new Error('the Pod has stopped');
    await this.#firewall.admit(toPolicyPeer(from), toPolicyDestination(peer, pod));
  }

  /** Finds a Pod by its own IP or by one of its host ports. */
  #findPod(peer: PeerPort, fromPodUid = ''): PodPort | undefined {
    const pod = this.pods.find(({ address }) => address === peer.address);
    if (pod) return { pod, port: peer.port };
    return findHostPort(this.pods, peer, this.#pods.get(fromPodUid));
  }

  /** Batches changes, so that each Pod gets a single update. */
  #scheduleUpdate(): void {
    this.#pendingUpdate ??= setImmediate(() => {
      this.#pendingUpdate = undefined;
      for (const pod of this.#pods.values()) this.#updatePod(pod);
      this.onChange();
    });
  }

  /** Lists everything that Pods can reach, optionally excluding one Pod. */
  #listAddresses(excludedUid?: string): ReachableAddress[] {
    const others = this.pods.filter(({ uid, address }) => uid !== excludedUid && address !== '');
    const server = this.#nameServer;
    const dns = server && { address: server.address, ports: [53], datagrams: [53] };
    const nodePorts = listNodePorts(this.#services, this.#options.nodes ?? []);
    return [...this.#services, ...nodePorts, ...others, ...(dns ? [dns] : [])];
  }

  #updatePod(pod: NetworkPod): void {
    const server = this.#nameServer;
    const addresses = this.#listAddresses(pod.uid);
    const peers = [
      ...addresses.flatMap(listPeerPorts),
      ...listReachableHostPorts(this.pods, pod),
    ].filter(({ port }) => !pod.wildcardPorts.includes(port));
    this.#sockets.retain(pod.uid, peers);
    pod.updateNetwork?.({
      peers: this.#firewall.markDropped(pod.uid, peers),
      hosts: formatHostsFile(pod, server ? [] : this.#services),
      ...(server && { resolvConf: formatResolvConf(server.address, pod) }),
    });
  }
}
