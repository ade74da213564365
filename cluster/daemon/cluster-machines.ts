import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Peer, PolicyQueryResult } from '../kubernetes/components/network-policy/query.ts';
import type { ClusterAddresses } from '../kubernetes/live/addresses.ts';
import type { CoreOutput } from '../kubernetes/live/exchange.ts';
import type { UsageReport } from '../kubernetes/node/metrics/metrics-server.ts';
import type { ClusterImages } from '../runtime/image-store/cluster-images.ts';
import type { EmptyDirs } from '../runtime/isolation/empty-dirs.ts';
import { type MachineOptions, openMachine } from '../runtime/local-machine.ts';
import type { LogFolder } from '../runtime/log/log-folder.ts';
import type { Machine } from '../runtime/machine.ts';
import { Firewall, hostClient, toPolicyDestination } from '../runtime/network/firewall.ts';
import { findHostPort } from '../runtime/network/host-ports.ts';
import type { NameServer } from '../runtime/network/name-server.ts';
import type { NetworkService } from '../runtime/network/network-types.ts';
import { NoPodError } from '../runtime/network/no-pod-error.ts';
import { type DialService, PodNetwork } from '../runtime/network/pod-network.ts';
import { DiskMonitor } from '../runtime/pod/disk-monitor.ts';
import type { PeerPort } from '../runtime/shim/messages.ts';
import { Curlrc } from '../servers/services/curlrc.ts';
import { isFromCurrentUser } from '../servers/services/is-from-current-user.ts';
import type { HostEndpoint, Target } from '../servers/services/service-listener.ts';
import { ServiceListeners } from '../servers/services/service-listeners.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';
import { queryComponent } from '../supervisor/query-component.ts';
import { clusterNow } from '../supervisor/steady-clock.ts';
import { PolicyUpdater } from './policy-updater.ts';

export interface ClusterMachinesOptions {
  /** The node names. */
  readonly nodes: readonly string[];
  readonly addresses: ClusterAddresses;
  /** The directory for sockets and Pod files. */
  readonly folder: string;
  /** The host directory that backs volumes. */
  readonly disk: string;
  /**
   * The directory for the curl config, which redirects cluster addresses that this host can't bind.
   */
  readonly curlHome: string;
  readonly images: ClusterImages | undefined;
  readonly mayStart: MachineOptions['mayStart'];
  readonly core: () => CoreSupervisor;
  /** Called when data from the host is dropped, because its client can't be identified any more. */
  readonly onLostMessage: (target: Target) => void;
  /** Returns the directory for a node's container logs. */
  readonly logs: (node: string) => LogFolder;
  readonly emptyDirs: (node: string) => EmptyDirs;
  /** The file that remembers which Pods filled the disk. */
  readonly evictionsFile: string;
}

/**
 * The host side of a cluster's nodes: one machine per node, which runs its containers, their shared
 * network, and the listeners through which the host reaches Services and Pods. Routing and
 * NetworkPolicy decisions come from the core, the sandboxed process that runs the Kubernetes
 * components.
 */
export class ClusterMachines {
  readonly addresses: ClusterAddresses;
  readonly #core: () => CoreSupervisor;
  readonly #onLostMessage: (target: Target) => void;
  readonly #machines = new Map<string, Machine>();
  /** The log directories, by node name. */
  readonly logs = new Map<string, LogFolder>();
  readonly #network: PodNetwork;
  readonly #firewall: Firewall;
  readonly policies: PolicyUpdater;
  readonly #listeners: ServiceListeners;
  readonly #curlrc: Curlrc;
  #ingressEndpoints: readonly HostEndpoint[] = [];
  #isClosed = false;
  #services: readonly NetworkService[] = [];
  #apiServerPort: number | undefined;
  /** The addresses at which Services and Pods are reachable from the host. */
  reachable: readonly HostEndpoint[] = [];

  constructor({
    nodes,
    addresses,
    folder,
    disk,
    curlHome,
    images,
    mayStart,
    core,
    onLostMessage,
    logs,
    emptyDirs,
    evictionsFile,
  }: ClusterMachinesOptions) {
    this.#curlrc = new Curlrc(curlHome);
    this.#core = core;
    this.#onLostMessage = onLostMessage;
    this.addresses = addresses;
    const nodeAddresses = nodes.map((_, index) => addresses.nodeOf(index + 1));
    this.#firewall = new Firewall(
      (query) => queryComponent(core(), 'network plugin', query) as Promise<PolicyQueryResult>,
    );
    const dialService: DialService = (uid, address, port, client) =>
      this.dialService(address, port, client, uid);
    this.#network = new PodNetwork(dialService, {
      nodes: nodeAddresses,
      firewall: this.#firewall,
      routeDatagrams: (uid, serviceAddress) => this.#route(serviceAddress, uid),
    });
    this.#listeners = new ServiceListeners((...call) => this.#dialFromHost(...call));
    this.policies = new PolicyUpdater(this.#firewall, () => this.#network.applyPolicies());
    this.#network.onChange = () => {
      void this.#syncListeners();
      this.policies.refresh();
    };
    const diskMonitor = new DiskMonitor([folder, disk], evictionsFile);
    for (const [index, node] of nodes.entries()) {
      const logFolder = logs(node);
      this.logs.set(node, logFolder);
      const machine = openMachine({
        node,
        address: nodeAddresses[index]!,
        folder,
        disk,
        diskMonitor,
        images,
        mayStart,
        network: this.#network,
        logs: logFolder,
        emptyDirs: emptyDirs(node),
      });
      machine.onEvents = () => core().addMachineEvents(node, machine.takeEvents());
      this.#machines.set(node, machine);
    }
  }

  find(node: string): Machine | undefined {
    return this.#machines.get(node);
  }

  /**
   * Connects to a Service from a Pod or a host process, using kube-proxy's rules to pick a backend
   * Pod. Rejects with NoPodError if there is none, or with DroppedError if a NetworkPolicy blocks
   * `client`. Without `client`, the connection comes from the cluster itself.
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
    const backend = await this.#route({ address, port }, fromPodUid);
    return this.#network.dialPod(
      backend.address,
      backend.port,
      this.#findAddress(fromPodUid),
      client,
    );
  }

  /**
   * Resolves a Service address to a Pod using kube-proxy's rules. Rejects with NoPodError if there
   * is none.
   */
  async #route(serviceAddress: PeerPort, fromPodUid?: string): Promise<PeerPort> {
    const pod = this.#network.pods.find(({ uid }) => uid === fromPodUid);
    const node = [...this.#machines.keys()].find(
      (_, index) => this.addresses.nodeOf(index + 1) === pod?.node,
    );
    const response = await this.#core().send({
      dial: { ...serviceAddress, ...(pod && node && { node, source: pod.address }) },
    });
    const backend = 'dial' in response ? response.dial : 'refused';
    if (typeof backend !== 'string') return backend;
    throw new NoPodError(
      `${serviceAddress.address}:${serviceAddress.port}: the connection was ${backend}`,
      backend === 'dropped',
    );
  }

  #findAddress(podUid?: string): string | undefined {
    return this.#network.pods.find(({ uid }) => uid === podUid)?.address;
  }

  /** Connects directly to a Pod, bypassing Services, as the apiserver does. */
  dialPod(address: string, port: number): Promise<Duplex> {
    return this.#network.dialPod(address, port);
  }

  executeCommands(commandsByNode: CoreOutput['commands']): void {
    for (const [node, commands] of Object.entries(commandsByNode))
      this.#machines.get(node)?.execute(commands);
  }

  /** Measures the current resource usage of each node's containers. */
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

  /** Sets the apiserver's port on 127.0.0.1. Pods reach it through the `kubernetes` Service. */
  setApiServerPort(port: number): void {
    this.#apiServerPort = port;
  }

  /** Tells curl where the address that Ingresses show is really served. */
  setIngressEndpoints(endpoints: readonly HostEndpoint[]): Promise<void> {
    this.#ingressEndpoints = endpoints;
    return this.#syncListeners();
  }

  /** Sets the DNS server that Pods use from now on. */
  setNameServer(server: NameServer): void {
    this.#network.setNameServer(server);
  }

  /** Shuts all machines down at once, and returns the containers that didn't exit in time. */
  async shutDown(gracePeriodSeconds: number, signal: AbortSignal): Promise<string[]> {
    const machines = [...this.#machines.values()];
    const left = await Promise.all(
      machines.map((each) => each.shutDown(gracePeriodSeconds, signal)),
    );
    return left.flat().toSorted();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.policies.close();
    this.#listeners.close();
    this.#curlrc.remove();
    await Promise.all(Array.from(this.#machines.values(), (machine) => machine.close()));
  }

  /** Every node exposes the NodePorts of all Services. */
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

  async #syncListeners(): Promise<void> {
    const destinations = [
      // The host reaches the apiserver directly, so its Service needs no listener.
      ...this.#services
        .filter((each) => !isApiServer(each))
        .map((each) => ({ ...each, kind: 'Service' })),
      ...this.#network.pods.map((each) => ({ ...each, kind: 'Pod' })),
    ];
    const targets = [...destinations, ...this.#nodePorts].flatMap(
      ({ kind, namespace, name, address, ports }) =>
        ports.map((port): Target => ({ name: `${kind} ${namespace}/${name}`, address, port })),
    );
    const hostPorts = this.#network.pods.flatMap(({ namespace, name, node, hostPorts = [] }) =>
      hostPorts
        .filter(({ address, protocol }) => address === node && !protocol)
        .map(({ address, port }): Target => ({ name: `Pod ${namespace}/${name}`, address, port })),
    );
    const allTargets = [...targets, ...hostPorts].filter(({ address }) => address !== '');
    this.reachable = await this.#listeners.sync(allTargets);
    if (!this.#isClosed) this.#curlrc.update([...this.reachable, ...this.#ingressEndpoints]);
  }

  /** Whatever a Pod serves may trust its clients, so only the cluster's owner may connect. */
  async #dialFromHost(target: Target, caller: Socket): Promise<Duplex> {
    const { address, port } = target;
    if (!(await isFromCurrentUser(caller, () => this.#onLostMessage(target))))
      throw new Error(`another user connected to ${address}:${port}`);
    const hostPortTarget = findHostPort(this.#network.pods, { address, port });
    if (hostPortTarget) return this.#network.connectToPod(hostPortTarget, undefined, hostClient);
    return this.#network.pods.some((pod) => pod.address === address)
      ? this.#network.dialPod(address, port, undefined, hostClient)
      : this.dialService(address, port, hostClient);
  }
}

/** The apiserver isn't a Pod, so kube-proxy has no backend for its Service. */
function isApiServer({ namespace, name }: NetworkService): boolean {
  return namespace === 'default' && name === 'kubernetes';
}
