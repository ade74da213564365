import type { Clock, Packet, PacketOutcome, Random } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#kubernetes-logic';
import type { Access } from '../apiserver/access.ts';
import type { Cluster, Failure } from '../cluster.ts';
import { KubeProxy } from '../components/kube-proxy/kube-proxy.ts';
import { createContainerSources } from '../components/kubelet/container-sources.ts';
import { Kubelet } from '../components/kubelet/kubelet.ts';
import type { MachineDescription } from '../components/kubelet/node-description.ts';
import { createTokenManager } from '../components/kubelet/token-manager.ts';
import type { LoadedImages } from '../node/images/loaded-images.ts';
import { RemoteRuntime } from '../node/runtime/remote-runtime.ts';
import type { ClusterParts } from '../parts.ts';
import type { ClusterAddresses } from './addresses.ts';

/**
 * The capacity reported to the scheduler. A Pod is only a process or two, so a typical host can run
 * this many.
 */
const capacity = { cpu: '4', memory: '8Gi', 'ephemeral-storage': '40Gi', pods: '40' };

export interface LiveNodeOptions {
  readonly parts: ClusterParts;
  readonly cluster: Cluster;
  readonly clock: Clock;
  readonly random: Random;
  /** 1 for `node-1`. */
  readonly number: number;
  readonly addresses: ClusterAddresses;
  /** The runtime state that was saved before this process last restarted. */
  readonly saved: string | undefined;
  /** True if the machine was shut down after that state was saved. */
  readonly rebooted: boolean;
  readonly description: MachineDescription;
  readonly loadedImages: LoadedImages;
  /** The credentials with which Pods authenticate to the apiserver. */
  readonly access: Access;
  /** Returns whether the apiserver's flow control admits the node's lease renewal. */
  readonly mayRenew: (node: string) => boolean;
}

/**
 * A node with real containers. Its kubelet and kube-proxy run here, in the sandboxed cluster
 * process. The containers run on a machine outside the sandbox, which executes the commands from
 * `takeCommands` and reports back through `handleEvents`.
 */
export class LiveNode {
  readonly name: string;
  readonly #options: LiveNodeOptions;
  readonly #runtime: RemoteRuntime;
  #kubelet!: Kubelet;
  #proxy!: KubeProxy;
  #isCut = false;

  constructor(options: LiveNodeOptions) {
    const { cluster, clock, random, number, addresses, saved } = options;
    this.name = `node-${number}`;
    this.#options = options;
    const network = addresses.podsOf(number);
    this.#runtime = new RemoteRuntime({ clock, random, network, ...(saved && { saved }) });
    if (options.rebooted) this.#runtime.reboot();
    cluster.joinRestartable(this.name, (caches) => {
      const { parts } = options;
      const { name } = this;
      const accounts = createTokenManager(options.access, caches, clock);
      this.#proxy = new KubeProxy(parts['proxy/service-proxy'], name, caches, addresses.pods);
      this.#kubelet = new Kubelet({
        parts,
        node: name,
        caches,
        clock,
        client: cluster.clientOf(name),
        events: cluster.eventsOf(name),
        runtime: this.#runtime,
        runtimeState: this.#runtime.state,
        loadedImages: options.loadedImages,
        runProbe: this.#runtime.runProbe,
        machine: () => this.#describe(),
        sources: {
          ...createContainerSources(
            caches,
            () => capacity,
            accounts && ((pod, projection) => accounts.getApiAccess(pod, projection)),
          ),
          loadedImage: options.loadedImages.find,
        },
        description: () => options.description,
        mayRenew: () => options.mayRenew(name),
      });
      if (this.#isCut) this.#kubelet.disconnect();
      const turn = () => {
        if (this.#isCut) return;
        // The kubelet normally updates the shared caches, but it may be stopped.
        caches.catchUp(['services', 'endpointslices']);
        this.#proxy.turn();
      };
      return [this.#kubelet, { name: this.#proxy.name, turn }];
    });
  }

  /** Disconnects the node from the cluster. Its containers keep running. */
  cut(): void {
    this.#isCut = true;
    this.#kubelet.disconnect();
  }

  reconnect(): void {
    this.#isCut = false;
    this.#kubelet.reconnect();
  }

  /** Runs the kubelet while the control plane is down. Returns its failure, if any. */
  syncPods(): Failure[] {
    try {
      this.#kubelet.syncPods();
      return [];
    } catch (error) {
      return [{ component: this.name, error }];
    }
  }

  handleEvents(events: readonly MachineEvent[]): void {
    this.#runtime.handleEvents(events);
  }

  takeCommands(): MachineCommand[] {
    return this.#runtime.takeCommands();
  }

  get hasUnsavedImages(): boolean {
    return this.#runtime.state.hasUnsavedImages;
  }

  /** Serializes the runtime state, so that it survives a restart of this process. */
  save(): string {
    return this.#runtime.save();
  }

  /**
   * Returns the possible outcomes of a connection opened on this node, with their probabilities.
   */
  dial({ destination, ...packet }: Packet): PacketOutcome[] {
    // NodePort rules exclude 127.0.0.0/8, which contains our real node addresses, so use a
    // substitute.
    const substituteAddress = `192.168.0.${this.#options.number}`;
    const target = destination === this.address ? substituteAddress : destination;
    const now = this.#options.clock.now();
    return this.#proxy.connect({ ...packet, destination: target }, substituteAddress, now);
  }

  /** Records which outcome a connection took. */
  recordOutcome(outcome: PacketOutcome): void {
    this.#proxy.remember(outcome, this.#options.clock.now());
  }

  /** The address at which the node serves NodePorts. */
  get address(): string {
    return this.#options.addresses.nodeOf(this.#options.number);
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
