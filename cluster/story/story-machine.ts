import {
  type Clock,
  controllerOf,
  keyOf,
  type PacketOutcome,
  type Pod,
  type Stored,
} from 'course/kit';
import { type Cluster, type ClusterParts, Kubelet, KubeProxy } from '#cluster';
import { FakeRuntime } from '#small-cluster';

/** When asked to stop, nginx and Redis finish their current work and exit with 0. */
const graceful = { stopsAfterMs: 5000, stoppedExitCode: 0 };
/** A Job's container. */
const shortWork = { endsAfterMs: 5000, exitCode: 0 };

/**
 * A simulated machine with a fake container runtime. It runs a kubelet and kube-proxy once it's
 * switched on.
 */
export class StoryMachine {
  /** For example, `node-1`. The number also selects its Pod subnet. */
  readonly name: string;
  readonly #number: number;
  readonly #runtime: FakeRuntime;
  readonly #kubelet: Kubelet;
  readonly #proxy: KubeProxy;
  /** By Pod key: how many more times its container will crash right after starting. */
  readonly #crashes = new Map<string, number>();
  /** The UIDs of Pods that fail their probes. */
  readonly #hanging = new Set<string>();
  #isOn = false;
  #isDisconnected = false;

  constructor(number: number, cluster: Cluster, parts: ClusterParts, clock: Clock) {
    const name = `node-${number}`;
    const caches = cluster.cachesOf(name);
    this.name = name;
    this.#number = number;
    this.#proxy = new KubeProxy(parts['proxy/service-proxy'], name, caches);
    this.#runtime = new FakeRuntime(clock, (pod) => this.#planContainer(pod), `10.244.${number}`);
    this.#kubelet = new Kubelet({
      parts,
      node: name,
      client: cluster.clientOf(name),
      caches,
      clock,
      events: cluster.eventsOf(name),
      runtime: this.#runtime,
      machine: () => this.#describe(),
      runProbe: ({ metadata }) => (this.#hanging.has(metadata.uid) ? 'failure' : 'success'),
    });
    cluster.join([
      { name, turn: () => this.#isOn && this.#kubelet.turn() },
      {
        name: this.#proxy.name,
        turn: () => this.#isOn && !this.#isDisconnected && this.#proxy.turn(),
      },
    ]);
  }

  switchOn(): void {
    this.#isOn = true;
  }

  /** Cuts the machine off from the network. Its containers keep running. */
  disconnect(): void {
    this.#isDisconnected = true;
    this.#kubelet.disconnect();
  }

  reconnect(): void {
    this.#isDisconnected = false;
    this.#kubelet.reconnect();
  }

  /** Crashes the Pod's container now, and `repeats` more times shortly after each restart. */
  crash(pod: Stored<Pod>, repeats: number): void {
    this.#crashes.set(keyOf(pod), repeats);
    this.#runtime.exit(pod.metadata.uid, pod.spec!.containers[0]!.name, 1);
  }

  /** Makes the Pod's container stop responding while it keeps running. */
  hang({ metadata }: Stored<Pod>): void {
    this.#hanging.add(metadata.uid);
  }

  /** Makes all hanging containers respond again. */
  recover(): void {
    this.#hanging.clear();
  }

  /**
   * Returns every possible outcome of a connection from a Pod on this node, each with its
   * probability.
   */
  connect(source: string, destination: string, port: number): PacketOutcome[] {
    return this.#proxy.connect({ source, destination, protocol: 'tcp', port }, this.#address);
  }

  get #address(): string {
    return `192.168.0.${this.#number}`;
  }

  #planContainer(pod: Stored<Pod>) {
    if (controllerOf(pod)?.kind === 'Job') return shortWork;
    const crashesLeft = this.#crashes.get(keyOf(pod)) ?? 0;
    if (crashesLeft === 0) return graceful;
    this.#crashes.set(keyOf(pod), crashesLeft - 1);
    return { endsAfterMs: 2000, exitCode: 1 };
  }

  #describe() {
    return {
      capacity: { cpu: '2', memory: '8Gi', pods: '110' },
      addresses: [{ type: 'InternalIP', address: this.#address }],
      available: {},
      errors: [],
    };
  }
}
