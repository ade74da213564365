import { type Random, seededRandom } from 'course/kit';
import type { ClusterClient, Json } from '../../../cluster/client/cluster-client.ts';

const deployments = '/apis/apps/v1/namespaces/default/deployments';
const services = '/api/v1/namespaces/default/services';
const pods = '/api/v1/namespaces/default/pods';
const maxDeployments = 8;
const strategicMerge = { contentType: 'application/strategic-merge-patch+json' };

/** The cluster that a workload runs against, either simulated or live. */
export interface WorkloadTarget {
  readonly nodes: readonly string[];
  readonly api: ClusterClient;
  /** The running containers, as ids that `kill` accepts. */
  readonly containers: readonly string[];
  kill(container: string): unknown;
}

/** A Deployment's most recently requested state. */
interface DesiredState {
  readonly replicas: number;
  readonly version: string;
}

/**
 * Performs random operations on a cluster, and tracks the state that the cluster should converge
 * to.
 */
export class RandomWorkload {
  readonly #cluster: WorkloadTarget;
  readonly #random: Random;
  readonly #desired = new Map<string, DesiredState>();
  readonly #operationCounts: Record<string, number> = {};
  #createdCount = 0;

  constructor(cluster: WorkloadTarget, seed: number) {
    this.#cluster = cluster;
    this.#random = seededRandom(seed);
  }

  /** The number of times each operation ran, as text. */
  get summary(): string {
    return Object.entries(this.#operationCounts)
      .map(([label, times]) => `${times} ${label}`)
      .join(', ');
  }

  /** Performs one random operation. */
  async step(): Promise<void> {
    const operations = {
      create: () => this.#create(),
      scale: () => this.#change({ replicas: this.#random.intn(6) }),
      'roll out': () => this.#change({ version: `v${this.#random.intn(1000)}` }),
      kill: () => this.#kill(),
      'delete pod': () => this.#deletePod(),
      drain: () => this.#drain(),
      delete: () => this.#delete(),
    };
    const label = this.#pick(Object.keys(operations)) as keyof typeof operations;
    await operations[label]();
    this.#operationCounts[label] = (this.#operationCounts[label] ?? 0) + 1;
  }

  /** Makes all nodes schedulable again. */
  async uncordonAll(): Promise<void> {
    for (const node of this.#cluster.nodes) await this.#cordon(node, false);
  }

  /** Describes every difference between the cluster and the desired state. */
  async findDifferences(): Promise<string[]> {
    const allPods = await this.#list(pods);
    const differences: string[] = [];
    const compare = (label: string, actual: unknown, expected: unknown) => {
      if (JSON.stringify(actual) !== JSON.stringify(expected))
        differences.push(
          `${label}: ${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`,
        );
    };
    const slices = await this.#list('/apis/discovery.k8s.io/v1/namespaces/default/endpointslices');
    for (const [name, { replicas, version }] of this.#desired) {
      const ownedPods = allPods.filter(({ metadata }) => metadata.labels?.app === name);
      const readyPods = ownedPods.filter(
        ({ spec, status }) =>
          spec.containers[0].env[0].value === version &&
          status.conditions.some(
            (each: Condition) => each.type === 'Ready' && each.status === 'True',
          ),
      );
      compare(`ready Pods of ${name}`, [ownedPods.length, readyPods.length], [replicas, replicas]);
      const ready = slices
        .filter(({ metadata }) => metadata.labels['kubernetes.io/service-name'] === name)
        .flatMap(({ endpoints }) => endpoints ?? [])
        .map(({ addresses }) => addresses[0]);
      const ips = ownedPods.map(({ status }) => status.podIP);
      compare(`endpoints of ${name}`, ready.sort(), ips.sort());
    }
    const expected = [...this.#desired.values()].reduce((sum, { replicas }) => sum + replicas, 0);
    compare('Pods', allPods.length, expected);
    compare('addresses', new Set(allPods.map(({ status }) => status.podIP)).size, expected);
    compare('containers', this.#cluster.containers.length, expected);
    compare(
      'Deployments',
      sortedNames(await this.#list(deployments)),
      [...this.#desired.keys()].sort(),
    );
    const sets = await this.#list('/apis/apps/v1/namespaces/default/replicasets');
    compare(
      'ReplicaSets without an owner',
      sortedNames(sets.filter((set) => !this.#desired.has(set.metadata.ownerReferences[0].name))),
      [],
    );
    return differences;
  }

  async #create(): Promise<void> {
    if (this.#desired.size === maxDeployments) return;
    const name = `d${++this.#createdCount}`;
    const desired = { replicas: 1 + this.#random.intn(4), version: 'v1' };
    const labels = { app: name };
    const containers = [
      { name: 'web', image: 'web', env: [{ name: 'VERSION', value: desired.version }] },
    ];
    const template = { metadata: { labels }, spec: { containers } };
    const spec = { replicas: desired.replicas, selector: { matchLabels: labels }, template };
    await this.#cluster.api.request('POST', deployments, { metadata: { name }, spec });
    const port = { port: 80, targetPort: 8080 };
    await this.#cluster.api.request('POST', services, {
      metadata: { name },
      spec: { selector: labels, ports: [port] },
    });
    this.#desired.set(name, desired);
  }

  async #change(change: Partial<DesiredState>): Promise<void> {
    const name = this.#pick([...this.#desired.keys()]);
    if (!name) return;
    const desired = { ...this.#desired.get(name)!, ...change };
    const env = [{ name: 'VERSION', value: desired.version }];
    const template = { spec: { containers: [{ name: 'web', env }] } };
    const spec = { replicas: desired.replicas, template };
    await this.#cluster.api.request('PATCH', `${deployments}/${name}`, { spec }, strategicMerge);
    this.#desired.set(name, desired);
  }

  async #kill(): Promise<void> {
    const container = this.#pick(this.#cluster.containers);
    if (container) await this.#cluster.kill(container);
  }

  async #deletePod(): Promise<void> {
    const name = this.#pick(sortedNames(await this.#list(pods)));
    if (name) await this.#sendIgnoringNotFound('DELETE', `${pods}/${name}`);
  }

  /** Does the equivalent of `kubectl drain` on one node and `kubectl uncordon` on the others. */
  async #drain(): Promise<void> {
    const node = this.#pick(this.#cluster.nodes)!;
    await this.uncordonAll();
    await this.#cordon(node, true);
    for (const { metadata, spec } of await this.#list(pods)) {
      const { name, namespace, deletionTimestamp } = metadata;
      if (spec.nodeName !== node || deletionTimestamp) continue;
      const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
      await this.#sendIgnoringNotFound('POST', `${pods}/${name}/eviction`, eviction);
    }
  }

  async #delete(): Promise<void> {
    const name = this.#pick([...this.#desired.keys()]);
    if (!name || this.#desired.size < maxDeployments / 2) return;
    await this.#cluster.api.request('DELETE', `${deployments}/${name}`);
    await this.#cluster.api.request('DELETE', `${services}/${name}`);
    this.#desired.delete(name);
  }

  /** Tolerates a 404, because a Pod may disappear between the list and the request. */
  async #sendIgnoringNotFound(method: string, url: string, body?: object): Promise<void> {
    const { api } = this.#cluster;
    const { status, text } = await api.send(method, url, { body });
    if (status >= 300 && status !== 404) throw api.fail('success', text);
  }

  async #cordon(node: string, unschedulable: boolean): Promise<void> {
    await this.#cluster.api.request('PATCH', `/api/v1/nodes/${node}`, { spec: { unschedulable } });
  }

  async #list(path: string): Promise<Json[]> {
    return (await this.#cluster.api.get(path)).items;
  }

  #pick<T>(items: readonly T[]): T | undefined {
    return items[this.#random.intn(Math.max(1, items.length))];
  }
}

interface Condition {
  readonly type: string;
  readonly status: string;
}

function sortedNames(
  objects: readonly { readonly metadata: { readonly name: string } }[],
): string[] {
  return objects.map(({ metadata }) => metadata.name).sort();
}
