import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Peer, PolicyQueryResult } from '../kubernetes/components/network-policy/query.ts';
import type { ClusterAddresses } from '../kubernetes/live/addresses.ts';
import type { CoreOutput } from '../kubernetes/live/exchange.ts';
import type { UsageReport } from '../kubernetes/node/metrics/metrics-server.ts';
import { openMachine } from '../runtime/local-machine.ts';
import type { LogFolder } from '../runtime/log/log-folder.ts';
import type { Machine } from '../runtime/machine.ts';
import { Firewall, hostClient, toPolicyDestination } from '../runtime/network/firewall.ts';
import { findHostPort } from '../runtime/network/host-ports.ts';
import type { NameServer } from '../runtime/network/name-server.ts';
import type { NetworkService } from '../runtime/network/network-types.ts';
import { NoPodError } from '../runtime/network/no-pod-error.ts';
import { type DialService, PodNetwork } from '../runtime/network/pod-network.ts';
import type { PeerPort } from '../runtime/shim/messages.ts';
import { Curlrc } from '../servers/services/curlrc.ts';
import { isFromCurrentUser } from '../servers/services/is-from-current-user.ts';
import type { HostEndpoint, Target } from '../servers/services/service-listener.ts';
import { ServiceListeners } from '../servers/services/service-listeners.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';
import { queryComponent } from '../supervisor/query-component.ts';
import { clusterNow } from '../supervisor/steady-clock.ts';
import { PolicyUpdater } from './policy-updater.ts';

/** Of what ClusterMachines are made. */
export interface MachinesOptions {
  /** Their names. */
  readonly nodes: readonly string[];
  readonly addresses: ClusterAddresses;
  /** For sockets and the files of Pods. */
  readonly folder: string;
  /** What volumes show of this computer. */
  readonly disk: string;
  /** Where curl is told the places of addresses that this computer cannot have. */
  readonly curlHome: string;
  readonly core: () => CoreSupervisor;
  /** Where the containers of a node write. */
  readonly logs: (node: string) => LogFolder;
}

/** The machines of a cluster, their common network, and the doors through which this computer reaches it. */
export class ClusterMachines {
  readonly addresses: ClusterAddresses;
  readonly #core: () => CoreSupervisor;
  readonly #machines = new Map<string, Machine>();
  /** By node. */
  readonly logs = new Map<string, LogFolder>();
  readonly #network: PodNetwork;
  readonly #firewall: Firewall;
  readonly policies: PolicyUpdater;
  readonly #doors: ServiceListeners;
  readonly #curlrc: Curlrc;
  #isClosed = false;
  #services: readonly NetworkService[] = [];
  #apiServerPort: number | undefined;
  /** Where Services and Pods can be reached from this computer. */
  reachable: readonly HostEndpoint[] = [];

  constructor({ nodes, addresses, folder, disk, curlHome, core, logs }: MachinesOptions) {
    this.#curlrc = new Curlrc(curlHome);
    this.#core = core;
    this.addresses = addresses;
    const places = nodes.map((_, index) => addresses.nodeOf(index + 1));
    this.#firewall = new Firewall(
      (question) =>
        queryComponent(core(), 'network plugin', question) as Promise<PolicyQueryResult>,
    );
    const dialService: DialService = (uid, address, port, client) =>
      this.dialService(address, port, client, uid);
    this.#network = new PodNetwork(dialService, {
      nodes: places,
      firewall: this.#firewall,
      routeDatagrams: (uid, door) => this.#route(door, uid),
    });
    this.#doors = new ServiceListeners((...call) => this.#dialFromOutside(...call));
    this.policies = new PolicyUpdater(this.#firewall, () => this.#network.applyPolicies());
    this.#network.onChange = () => {
      void this.#showDoors();
      this.policies.refresh();
    };
    for (const [index, node] of nodes.entries()) {
      const own = logs(node);
      this.logs.set(node, own);
      const machine = openMachine({
        node,
        address: places[index]!,
        folder,
        disk,
        network: this.#network,
        logs: own,
      });
      machine.onEvents = () => core().addMachineEvents(node, machine.takeEvents());
      this.#machines.set(node, machine);
    }
  }

  find(node: string): Machine | undefined {
    return this.#machines.get(node);
  }

  /**
   * Connects with a Service, as a Pod or as a program of this computer. Kube-proxy's rules choose the Pod behind it. Rejects with
   * NoPodError if there is none, and with DroppedError if policies deny it to `client`. Without a client, the cluster itself calls.
   */
  async dialService(
    address: string,
    port: number,
    client?: Peer,
    fromPodUid?: string,
  ): Promise<Duplex> {
    if (this.#services.find((each) => each.address === address && isApiServer(each))) {
      await this.#firewall.admit(client, toPolicyDestination({ address, port }));
      const stream = connect({ host: '127.0.0.1', port: this.#apiServerPort ?? 0 });
      await once(stream, 'connect');
      return stream;
    }
    const end = await this.#route({ address, port }, fromPodUid);
    return this.#network.dialPod(end.address, end.port, this.#findAddress(fromPodUid), client);
  }

  /** Asks kube-proxy's rules for the Pod behind a Service's address. Rejects with NoPodError if there is none. */
  async #route(door: PeerPort, fromPodUid?: string): Promise<PeerPort> {
    const source = this.#findAddress(fromPodUid);
    const answer = await this.#core().send({ dial: { ...door, ...(source && { source }) } });
    const end = 'dial' in answer ? answer.dial : 'dropped';
    if (typeof end !== 'string') return end;
    throw new NoPodError(`${door.address}:${door.port}: the connection was ${end}`);
  }

  #findAddress(podUid?: string): string | undefined {
    return this.#network.pods.find(({ uid }) => uid === podUid)?.address;
  }

  /** Connects with a Pod as the apiserver does, past all Services. */
  dialPod(address: string, port: number): Promise<Duplex> {
    return this.#network.dialPod(address, port);
  }

  carryOut(orders: CoreOutput['commands']): void {
    for (const [node, list] of Object.entries(orders)) this.#machines.get(node)?.execute(list);
  }

  /** What the containers of each node use now. */
  measure(): Promise<UsageReport[]> {
    return Promise.all(
      Array.from(this.#machines, async ([node, machine]) => {
        const containers = Object.fromEntries(await machine.usage());
        return { node, at: clusterNow(), containers };
      }),
    );
  }

  setServices(services: readonly NetworkService[]): void {
    this.#services = services;
    this.#network.setServices(services);
  }

  /** On this port of 127.0.0.1 the apiserver listens; Pods reach it by its Service. */
  setApiServerPort(port: number): void {
    this.#apiServerPort = port;
  }

  /** Pods ask this server for names from now on. */
  setNameServer(server: NameServer): void {
    this.#network.setNameServer(server);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.policies.close();
    this.#doors.close();
    this.#curlrc.remove();
    await Promise.all(Array.from(this.#machines.values(), (machine) => machine.close()));
  }

  /** Each node has the NodePorts of all Services. */
  get #nodePorts(): (NetworkService & { readonly kind: string })[] {
    const nodes = Array.from(this.#machines, (_, index) => this.addresses.nodeOf(index + 1));
    return this.#services.flatMap((service) =>
      nodes.map((address) => ({
        ...service,
        kind: 'NodePort',
        address,
        ports: service.nodePorts ?? [],
      })),
    );
  }

  async #showDoors(): Promise<void> {
    const places = [
      // People have a shorter way to the apiserver.
      ...this.#services
        .filter((each) => !isApiServer(each))
        .map((each) => ({ ...each, kind: 'Service' })),
      ...this.#network.pods.map((each) => ({ ...each, kind: 'Pod' })),
    ];
    const targets = [...places, ...this.#nodePorts].flatMap(
      ({ kind, namespace, name, address, ports }) =>
        ports.map((port): Target => ({ name: `${kind} ${namespace}/${name}`, address, port })),
    );
    const hostPorts = this.#network.pods.flatMap(({ namespace, name, node, hostPorts = [] }) =>
      hostPorts
        .filter(({ address, protocol }) => address === node && !protocol)
        .map(({ address, port }): Target => ({ name: `Pod ${namespace}/${name}`, address, port })),
    );
    const all = [...targets, ...hostPorts].filter(({ address }) => address !== '');
    this.reachable = await this.#doors.sync(all);
    if (!this.#isClosed) this.#curlrc.update(this.reachable);
  }

  /** Services are for everybody. A Pod's own address can be called only from inside a cluster, so only by its owner here. */
  async #dialFromOutside({ address, port }: Target, caller: Socket): Promise<Duplex> {
    const behind = findHostPort(this.#network.pods, { address, port });
    if (behind) return this.#network.connectToPod(behind, undefined, hostClient);
    const isPod = this.#network.pods.some((pod) => pod.address === address);
    if (!isPod) return this.dialService(address, port, hostClient);
    if (await isFromCurrentUser(caller))
      return this.#network.dialPod(address, port, undefined, hostClient);
    throw new Error(`another user connected to ${address}:${port}`);
  }
}

/** It is no Pod, so kube-proxy has nobody behind its address. */
function isApiServer({ namespace, name }: NetworkService): boolean {
  return namespace === 'default' && name === 'kubernetes';
}
