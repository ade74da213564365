import type { ApiError, Client, Node, NodeStatus } from 'course/kit';
import type {
  Machine,
  NodeHeartbeatParts,
  Reservations,
} from '#exercise/kubelet/node-registration-heartbeat';
import { FakeCluster } from '#suite';

/** The fake clock's start time, 2025-01-01T00:00:00Z. */
export const start = 1735689600000;

interface Heartbeat {
  register(): boolean;
  syncStatus(): boolean;
  renewLease(): boolean;
}

type HeartbeatClass = new (parts: NodeHeartbeatParts) => Heartbeat;

/** The Node object that the kubelet registers. */
export const kubeletNode: Node = {
  metadata: { name: 'n1', labels: { 'kubernetes.io/os': 'linux' } },
  spec: { taints: [{ key: 'new', effect: 'NoSchedule' }] },
};

const healthyMachine: Machine = {
  capacity: { cpu: '4', memory: '8Gi' },
  addresses: [{ type: 'InternalIP', address: '10.0.0.1' }],
  available: { 'memory.available': '2Gi' },
  errors: [],
};

const defaultReservations: Reservations = { evictionHard: { 'memory.available': '1Gi' } };

/** A fake cluster with one NodeHeartbeat, which records its requests and can make them fail. */
export class World {
  readonly cluster = new FakeCluster();
  readonly heartbeat: Heartbeat;
  /** The machine state that the heartbeat sees. Tests can replace it. */
  machine: Machine = healthyMachine;
  /** How many times the heartbeat has read the machine state. */
  machineCallCount = 0;
  /** The error that reads of a resource fail with, until it's removed. */
  readonly readErrors = new Map<string, ApiError>();
  /** Another client's action, which runs once right after the next read of the resource. */
  readonly afterRead = new Map<string, () => void>();
  /** The namespace and name in the latest read of each resource. */
  readonly lastRead = new Map<string, string>();
  #reads: string[] = [];

  constructor(heartbeatClass: HeartbeatClass, overrides: Partial<NodeHeartbeatParts> = {}) {
    this.heartbeat = new heartbeatClass({
      client: this.#client(),
      clock: this.cluster.clock,
      node: kubeletNode,
      registerNode: true,
      reservations: defaultReservations,
      machine: () => {
        this.machineCallCount += 1;
        return this.machine;
      },
      ...overrides,
    });
  }

  #client(): Client {
    const { client } = this.cluster;
    return {
      ...client,
      get: (resource, namespace, name) => {
        this.#reads.push(`get ${resource}`);
        this.lastRead.set(resource, `"${name}" in the namespace "${namespace}"`);
        const error = this.readErrors.get(resource);
        if (error) throw error;
        try {
          return client.get(resource, namespace, name);
        } finally {
          const action = this.afterRead.get(resource);
          this.afterRead.delete(resource);
          action?.();
        }
      },
    };
  }

  /** Stores a Node, as if it already existed. */
  placeNode(node: Node = { metadata: { name: 'n1' } }): this {
    this.cluster.server.place('nodes', node);
    return this;
  }

  wait(seconds: number): void {
    this.cluster.clock.advance(seconds * 1000);
  }

  /** Advances the clock to `seconds` after the start time. */
  waitUntil(seconds: number): void {
    this.cluster.clock.advance(start + seconds * 1000 - this.cluster.clock.now());
  }

  /**
   * Returns the writes since the last call, such as `create nodes` or
   * `update leases, rejected with 409`.
   */
  writes(): string[] {
    return this.cluster
      .takeWrites()
      .map(
        ({ verb, resource, refused }) =>
          `${verb} ${resource}${refused ? `, rejected with ${refused}` : ''}`,
      );
  }

  /** Returns the reads since the last call. */
  reads(): string[] {
    const reads = this.#reads;
    this.#reads = [];
    return reads;
  }

  /** Returns the reads and writes since they were last retrieved. */
  requests(): { reads: string[]; writes: string[] } {
    return { reads: this.reads(), writes: this.writes() };
  }

  node() {
    return this.cluster.server.get('nodes', '', 'n1');
  }

  status(): NodeStatus {
    return this.node().status ?? {};
  }

  /** Returns the status of each condition, by type. */
  conditions(): Record<string, string> {
    const conditions = this.status().conditions ?? [];
    return Object.fromEntries(conditions.map(({ type, status }) => [type, status]));
  }

  lease() {
    return this.cluster.server.get('leases', 'kube-node-lease', 'n1');
  }

  hasLease(): boolean {
    return this.cluster.server.list('leases', 'kube-node-lease').items.length > 0;
  }
}
