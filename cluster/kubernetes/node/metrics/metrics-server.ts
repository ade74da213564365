import { formatTime, type Node, type Pod, parseTime, type Stored } from 'course/kit';
import {
  listMetrics,
  type MetricsList,
  type NodeMetrics,
  type PodMetrics,
  type ResourceUsage,
} from './metrics.ts';
import { type Consumption, type Usage, UsageHistory } from './usage-history.ts';

/** What the containers of one node use, by their ids. */
export interface UsageReport {
  readonly node: string;
  /** In milliseconds since 1970. */
  readonly at: number;
  readonly containers: Readonly<Record<string, Usage>>;
}

/** Which objects there are. */
export interface MetricsSources {
  nodes(): readonly Stored<Node>[];
  pods(): readonly Stored<Pod>[];
}

/** What `metrics.k8s.io` gives. `namespace` '' means all. */
export interface Metrics {
  nodes(): MetricsList<NodeMetrics>;
  pods(namespace: string): MetricsList<PodMetrics>;
}

/** Of a cluster that nobody measures. */
export const noMetrics: Metrics = {
  nodes: () => listMetrics('NodeMetrics', []),
  pods: () => listMetrics('PodMetrics', []),
};

/**
 * Tells what nodes and Pods use: `kubectl top` shows it. What a node uses is the sum of its containers.
 * Upstream: github.com/kubernetes-sigs/metrics-server, pkg/storage.
 */
export class MetricsServer implements Metrics {
  readonly #sources: MetricsSources;
  /** By node, then by the id of the container. */
  readonly #histories = new Map<string, Map<string, UsageHistory>>();
  readonly #heardAt = new Map<string, number>();

  constructor(sources: MetricsSources) {
    this.#sources = sources;
  }

  /** New measurements of a node. A container that is not among them has ended. */
  hear({ node, at, containers }: UsageReport): void {
    const before = this.#histories.get(node);
    const starts = this.#starts();
    const histories = Object.entries(containers).flatMap(([id, usage]) => {
      const startedAt = starts.get(id);
      const history =
        before?.get(id) ?? (startedAt === undefined ? undefined : new UsageHistory(startedAt));
      history?.add(usage, at);
      return history ? [[id, history] as const] : [];
    });
    this.#histories.set(node, new Map(histories));
    this.#heardAt.set(node, at);
  }

  /** Only those that have reported. */
  nodes(): MetricsList<NodeMetrics> {
    const items = this.#sources.nodes().flatMap(({ metadata }) => {
      const at = this.#heardAt.get(metadata.name);
      if (at === undefined) return [];
      const histories = this.#histories.get(metadata.name) ?? new Map<string, UsageHistory>();
      const used = [...histories.values()].flatMap(({ consumption }) => consumption ?? []);
      const all = { cpu: sum(used, 'cpu'), memoryBytes: sum(used, 'memoryBytes') };
      return [{ ...measured(metadata, used, at), usage: tellUsage(all) }];
    });
    return listMetrics('NodeMetrics', items);
  }

  /** Those of a namespace, or of all with ''. A Pod of which a container was not measured yet is left out. */
  pods(namespace: string): MetricsList<PodMetrics> {
    const items = this.#sources.pods().flatMap((pod) => {
      if (namespace && pod.metadata.namespace !== namespace) return [];
      const running = runningContainers(pod);
      const histories = this.#histories.get(pod.spec?.nodeName ?? '');
      const used = running.flatMap(({ id }) => histories?.get(id)?.consumption ?? []);
      if (used.length === 0 || used.length < running.length) return [];
      const containers = running.map(({ name }, index) => ({
        name,
        usage: tellUsage(used[index]!),
      }));
      return [{ ...measured(pod.metadata, used, used[0]!.at), containers }];
    });
    return listMetrics('PodMetrics', items);
  }

  /** When the containers that run were started, by id. */
  #starts(): Map<string, number> {
    const running = this.#sources.pods().flatMap(runningContainers);
    return new Map(running.map(({ id, startedAt }) => [id, startedAt]));
  }
}

function runningContainers({ status }: Pod) {
  const all = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return all.flatMap(({ name, containerID: id, state }) => {
    const startedAt = state?.running?.startedAt;
    return id && startedAt ? [{ name, id, startedAt: parseTime(startedAt) }] : [];
  });
}

function sum(used: readonly Consumption[], what: 'cpu' | 'memoryBytes'): number {
  return used.reduce((all, each) => all + each[what], 0);
}

function measured(
  { name, namespace, labels, creationTimestamp }: Stored['metadata'],
  used: readonly Consumption[],
  at: number,
) {
  const windowMs = Math.max(0, ...used.map((each) => each.windowMs));
  return {
    metadata: {
      name,
      ...(namespace && { namespace }),
      ...(labels && { labels }),
      creationTimestamp,
    },
    timestamp: formatTime(at),
    window: `${windowMs / 1000}s`,
  };
}

/** In the units of the real one: billionths of a core, and KiB. */
function tellUsage({ cpu, memoryBytes }: Pick<Consumption, 'cpu' | 'memoryBytes'>): ResourceUsage {
  return { cpu: `${Math.ceil(cpu * 1e9)}n`, memory: `${Math.ceil(memoryBytes / 1024)}Ki` };
}
