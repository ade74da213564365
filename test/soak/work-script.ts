import { type Random, seededRandom } from 'course/kit';
import type { ClusterClient, Json } from '../../cluster/client/cluster-client.ts';

const deployments = '/apis/apps/v1/namespaces/default/deployments';
const services = '/api/v1/namespaces/default/services';
const pods = '/api/v1/namespaces/default/pods';
const most = 8;
const strategic = { contentType: 'application/strategic-merge-patch+json' };

/** A cluster on which a script works: on paper, or a real one. */
export interface Workplace {
  readonly nodes: readonly string[];
  readonly api: ClusterClient;
  /** The containers that run, each by something that `kill` knows. */
  readonly containers: readonly string[];
  kill(container: string): unknown;
}

/** What a Deployment was last asked to be. */
interface Wish {
  readonly replicas: number;
  readonly version: string;
}

/** Somebody who works on a cluster without a break, and knows at each moment what must become of it. */
export class WorkScript {
  readonly #cluster: Workplace;
  readonly #random: Random;
  readonly #wishes = new Map<string, Wish>();
  readonly #done: Record<string, number> = {};
  #made = 0;

  constructor(cluster: Workplace, seed: number) {
    this.#cluster = cluster;
    this.#random = seededRandom(seed);
  }

  /** How often what was done. */
  get told(): string {
    return Object.entries(this.#done)
      .map(([what, times]) => `${times} ${what}`)
      .join(', ');
  }

  /** Does one thing. */
  async work(): Promise<void> {
    const deeds = {
      create: () => this.#create(),
      scale: () => this.#change({ replicas: this.#random.intn(6) }),
      'roll out': () => this.#change({ version: `v${this.#random.intn(1000)}` }),
      kill: () => this.#kill(),
      'delete pod': () => this.#deletePod(),
      drain: () => this.#drain(),
      delete: () => this.#delete(),
    };
    const what = this.#pick(Object.keys(deeds)) as keyof typeof deeds;
    await deeds[what]();
    this.#done[what] = (this.#done[what] ?? 0) + 1;
  }

  /** All nodes take Pods again. */
  async rest(): Promise<void> {
    for (const node of this.#cluster.nodes) await this.#cordon(node, false);
  }

  /** Where the cluster is not as it was asked to be. */
  async findDifferences(): Promise<string[]> {
    const found = await this.#list(pods);
    const wrong: string[] = [];
    const compare = (what: string, is: unknown, wanted: unknown) => {
      if (JSON.stringify(is) !== JSON.stringify(wanted))
        wrong.push(`${what}: ${JSON.stringify(is)} instead of ${JSON.stringify(wanted)}`);
    };
    const slices = await this.#list('/apis/discovery.k8s.io/v1/namespaces/default/endpointslices');
    for (const [name, { replicas, version }] of this.#wishes) {
      const own = found.filter(({ metadata }) => metadata.labels?.app === name);
      const well = own.filter(
        ({ spec, status }) =>
          spec.containers[0].env[0].value === version &&
          status.conditions.some(
            (each: Condition) => each.type === 'Ready' && each.status === 'True',
          ),
      );
      compare(`ready Pods of ${name}`, [own.length, well.length], [replicas, replicas]);
      const ready = slices
        .filter(({ metadata }) => metadata.labels['kubernetes.io/service-name'] === name)
        .flatMap(({ endpoints }) => endpoints ?? [])
        .map(({ addresses }) => addresses[0]);
      const ips = own.map(({ status }) => status.podIP);
      compare(`endpoints of ${name}`, ready.sort(), ips.sort());
    }
    const wanted = [...this.#wishes.values()].reduce((sum, { replicas }) => sum + replicas, 0);
    compare('Pods', found.length, wanted);
    compare('addresses', new Set(found.map(({ status }) => status.podIP)).size, wanted);
    compare('containers', this.#cluster.containers.length, wanted);
    compare('Deployments', names(await this.#list(deployments)), [...this.#wishes.keys()].sort());
    const sets = await this.#list('/apis/apps/v1/namespaces/default/replicasets');
    compare(
      'ReplicaSets without an owner',
      names(sets.filter((set) => !this.#wishes.has(set.metadata.ownerReferences[0].name))),
      [],
    );
    return wrong;
  }

  async #create(): Promise<void> {
    if (this.#wishes.size === most) return;
    const name = `d${++this.#made}`;
    const wish = { replicas: 1 + this.#random.intn(4), version: 'v1' };
    const labels = { app: name };
    const containers = [
      { name: 'web', image: 'web', env: [{ name: 'VERSION', value: wish.version }] },
    ];
    const template = { metadata: { labels }, spec: { containers } };
    const spec = { replicas: wish.replicas, selector: { matchLabels: labels }, template };
    await this.#cluster.api.request('POST', deployments, { metadata: { name }, spec });
    const port = { port: 80, targetPort: 8080 };
    await this.#cluster.api.request('POST', services, {
      metadata: { name },
      spec: { selector: labels, ports: [port] },
    });
    this.#wishes.set(name, wish);
  }

  async #change(change: Partial<Wish>): Promise<void> {
    const name = this.#pick([...this.#wishes.keys()]);
    if (!name) return;
    const wish = { ...this.#wishes.get(name)!, ...change };
    const env = [{ name: 'VERSION', value: wish.version }];
    const template = { spec: { containers: [{ name: 'web', env }] } };
    const spec = { replicas: wish.replicas, template };
    await this.#cluster.api.request('PATCH', `${deployments}/${name}`, { spec }, strategic);
    this.#wishes.set(name, wish);
  }

  async #kill(): Promise<void> {
    const container = this.#pick(this.#cluster.containers);
    if (container) await this.#cluster.kill(container);
  }

  async #deletePod(): Promise<void> {
    const name = this.#pick(names(await this.#list(pods)));
    if (name) await this.#unlessGone('DELETE', `${pods}/${name}`);
  }

  /** `kubectl drain` of one node, and `kubectl uncordon` of the others. */
  async #drain(): Promise<void> {
    const node = this.#pick(this.#cluster.nodes)!;
    await this.rest();
    await this.#cordon(node, true);
    for (const { metadata, spec } of await this.#list(pods)) {
      const { name, namespace, deletionTimestamp } = metadata;
      if (spec.nodeName !== node || deletionTimestamp) continue;
      const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
      await this.#unlessGone('POST', `${pods}/${name}/eviction`, eviction);
    }
  }

  async #delete(): Promise<void> {
    const name = this.#pick([...this.#wishes.keys()]);
    if (!name || this.#wishes.size < most / 2) return;
    await this.#cluster.api.request('DELETE', `${deployments}/${name}`);
    await this.#cluster.api.request('DELETE', `${services}/${name}`);
    this.#wishes.delete(name);
  }

  /** A Pod can go between the list and the request. */
  async #unlessGone(method: string, url: string, body?: object): Promise<void> {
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

  #pick<T>(among: readonly T[]): T | undefined {
    return among[this.#random.intn(Math.max(1, among.length))];
  }
}

interface Condition {
  readonly type: string;
  readonly status: string;
}

function names(objects: readonly { readonly metadata: { readonly name: string } }[]): string[] {
  return objects.map(({ metadata }) => metadata.name).sort();
}
