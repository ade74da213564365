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

/** nginx and Redis finish what they are at when they are told to end, and end with 0. */
const graceful = { stopsAfterMs: 5000, stoppedExitCode: 0 };
/** The work of a Job. */
const shortWork = { endsAfterMs: 5000, exitCode: 0 };

/** A machine with a container runtime, on which a kubelet and kube-proxy run once it is switched on. */
export class Machine {
  /** `node-1`; the number is that of its Pods' network, too. */
  readonly name: string;
  readonly #number: number;
  readonly #runtime: FakeRuntime;
  readonly #kubelet: Kubelet;
  readonly #proxy: KubeProxy;
  /** How often the next containers end right after their start, by the key of their Pod. */
  readonly #crashes = new Map<string, number>();
  /** Uids of Pods that answer no probe. */
  readonly #hanging = new Set<string>();
  #isOn = false;
  #isCut = false;

  constructor(number: number, cluster: Cluster, parts: ClusterParts, clock: Clock) {
    const name = `node-${number}`;
    const caches = cluster.cachesOf(name);
    this.name = name;
    this.#number = number;
    this.#proxy = new KubeProxy(parts['proxy/service-proxy'], name, caches);
    this.#runtime = new FakeRuntime(clock, (pod) => this.#plan(pod), `10.244.${number}`);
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
      { name: this.#proxy.name, turn: () => this.#isOn && !this.#isCut && this.#proxy.turn() },
    ]);
  }

  switchOn(): void {
    this.#isOn = true;
  }

  /** Nobody hears of the machine, and it hears of nobody. Its containers go on. */
  cut(): void {
    this.#isCut = true;
    this.#kubelet.disconnect();
  }

  join(): void {
    this.#isCut = false;
    this.#kubelet.reconnect();
  }

  /** The Pod's container ends now, and so often again right after it was started. */
  crash(pod: Stored<Pod>, again: number): void {
    this.#crashes.set(keyOf(pod), again);
    this.#runtime.exit(pod.metadata.uid, pod.spec!.containers[0]!.name, 1);
  }

  /** The Pod's container goes on, but answers nobody. */
  hang({ metadata }: Stored<Pod>): void {
    this.#hanging.add(metadata.uid);
  }

  /** All that hang answer again. */
  recover(): void {
    this.#hanging.clear();
  }

  /** What becomes of a connection that a Pod of this node opens: all ends, each with its probability. */
  connect(source: string, destination: string, port: number): PacketOutcome[] {
    return this.#proxy.connect({ source, destination, protocol: 'tcp', port }, this.#address);
  }

  get #address(): string {
    return `192.168.0.${this.#number}`;
  }

  #plan(pod: Stored<Pod>) {
    if (controllerOf(pod)?.kind === 'Job') return shortWork;
    const left = this.#crashes.get(keyOf(pod)) ?? 0;
    if (left === 0) return graceful;
    this.#crashes.set(keyOf(pod), left - 1);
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
