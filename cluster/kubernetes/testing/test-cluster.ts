import { type Client, type ManualClock, manualClock, type Pod, type Stored } from 'course/kit';
import { FakeRuntime } from '../../../libraries/small-cluster/fake-runtime.ts';
import type { Access } from '../apiserver/access.ts';
import { expressions } from '../apiserver/cel/compile.ts';
import { Cluster, type Failure } from '../cluster.ts';
import { KubeProxy } from '../components/kube-proxy/kube-proxy.ts';
import { Kubelet } from '../components/kubelet/kubelet.ts';
import type { SavedLines } from '../etcd/saved/saved-state.ts';
import type { Metrics } from '../node/metrics/metrics-server.ts';
import type { ClusterParts } from '../parts.ts';
import { yaml } from '../yaml/read-yaml.ts';

const users = {
  you: { name: 'you', groups: ['system:masters'] },
  guest: { name: 'guest', groups: [] },
};

/** Passing saved state makes etcd store its keys in regions, as it does in a live cluster. */
const emptyState: SavedLines = { snapshot: [], log: [] };

/** A complete single-node cluster with a manual clock. `you` is an admin's client. */
export class TestCluster {
  readonly clock: ManualClock = manualClock();
  readonly cluster: Cluster;
  readonly you: Client;
  /** The node's container runtime. Containers exit only when the test tells them to. */
  readonly runtime: FakeRuntime;
  readonly #keepsLog: boolean;

  constructor(parts: ClusterParts, access?: Access, metrics?: Metrics, saved?: SavedLines) {
    const { clock } = this;
    this.#keepsLog = saved !== undefined;
    let uids = 0;
    const newUid = () => `uid-${++uids}`;
    this.cluster = new Cluster({
      parts,
      clock,
      seed: 1,
      users,
      bindings: [],
      newUid,
      loadCel: () => expressions,
      loadYaml: () => yaml,
      ...(access && { access }),
      ...(metrics && { metrics }),
      saved: saved ?? emptyState,
    });
    this.you = this.cluster.clientOf('you');
    this.runtime = new FakeRuntime(clock);
    const node = 'node-1';
    const caches = this.cluster.cachesOf('node-1');
    const kubelet = new Kubelet({
      parts,
      node,
      caches,
      clock,
      client: this.cluster.clientOf(node),
      events: this.cluster.eventsOf(node),
      runtime: this.runtime,
      runProbe: () => 'success',
      machine: () => ({
        capacity: { cpu: '4', memory: '8Gi', pods: '110' },
        addresses: [{ type: 'InternalIP', address: '192.168.0.1' }],
        available: {},
        errors: [],
      }),
    });
    this.cluster.join([kubelet, new KubeProxy(parts['proxy/service-proxy'], node, caches)]);
  }

  /** Advances time, running every component once per `intervalMs`. Returns all failures. */
  advance(seconds: number, intervalMs = 1000): Failure[] {
    const failures: Failure[] = [];
    for (const end = this.clock.now() + seconds * 1000; this.clock.now() < end;) {
      failures.push(...this.cluster.round());
      this.clock.advance(intervalMs);
      if (!this.#keepsLog) this.cluster.etcd.takeLog();
    }
    return failures;
  }

  /** Creates an nginx Deployment. */
  deploy(name: string, replicas: number): void {
    const labels = { app: name };
    const template = {
      metadata: { labels },
      spec: { containers: [{ name: 'nginx', image: 'nginx' }] },
    };
    const spec = { replicas, selector: { matchLabels: labels }, template };
    this.you.create('deployments', { metadata: { name }, spec });
  }

  get pods(): Stored<Pod>[] {
    return this.you.list('pods').items;
  }
}
