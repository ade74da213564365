import { formatTime, type Node, type Pod, parseTime, type Stored } from 'course/kit';
import {
  type MetricsList,
  type NodeMetrics,
  type PodMetrics,
  type ResourceUsage,
  toMetricsList,
} from './metrics.ts';
import { type Consumption, type Usage, UsageHistory } from './usage-history.ts';

/** The resource usage of a node's containers, by container id. */
export interface UsageReport {
  readonly node: string;
  /** In epoch milliseconds. */
  readonly at: number;
  readonly containers: Readonly<Record<string, Usage>>;
}

/** Lists the cluster's current nodes and Pods. */
export interface MetricsSources {
  nodes(): readonly Stored<Node>[];
  pods(): readonly Stored<Pod>[];
}

/** The `metrics.k8s.io` API. An empty `namespace` means all namespaces. */
export interface Metrics {
  nodes(): MetricsList<NodeMetrics>;
  pods(namespace: string): MetricsList<PodMetrics>;
}

/** For a cluster without a metrics server. */
export const noMetrics: Metrics = {
  nodes: () => toMetricsList('NodeMetrics', []),
  pods: () => toMetricsList('PodMetrics', []),
};

/**
 * Reports node and Pod resource usage, as shown by `kubectl top`. A node's usage is the sum of its
 * containers'.
 * Upstream: github.com/kubernetes-sigs/metrics-server, pkg/storage.
 */
export class MetricsServer implements Metrics {
  readonly #sources: MetricsSources;
  /** Keyed by node, then by container id. */
  readonly #histories = new Map<string, Map<string, UsageHistory>>();
  readonly #reportedAt = new Map<string, number>();

  constructor(sources: MetricsSources) {
    this.#sources = sources;
  }

  /** Records a node's measurements. Containers missing from the report have exited. */
  record({ node, at, containers }: UsageReport): void {
    const previous = this.#histories.get(node);
    // Listing every Pod is slow, and only new containers need it.
    const hasNewContainer = Object.keys(containers).some((id) => !previous?.has(id));
    const startTimes = hasNewContainer ? this.#getStartTimes() : undefined;
    const histories = Object.entries(containers).flatMap(([id, usage]) => {
      const startedAt = startTimes?.get(id);
      const history =
        previous?.get(id) ?? (startedAt === undefined ? undefined : new UsageHistory(startedAt));
      history?.add(usage, at);
      return history ? [[id, history] as const] : [];
    });
    this.#histories.set(node, new Map(histories));
    this.#reportedAt.set(node, at);
  }

  /** Lists only the nodes that have reported. */
  nodes(): MetricsList<NodeMetrics> {
    const items = this.#sources.nodes().flatMap(({ metadata }) => {
      const at = this.#reportedAt.get(metadata.name);
      if (at === undefined) return [];
      const histories = this.#histories.get(metadata.name) ?? new Map<string, UsageHistory>();
      const usages = [...histories.values()].flatMap(({ consumption }) => consumption ?? []);
      const total = { cpu: sum(usages, 'cpu'), memoryBytes: sum(usages, 'memoryBytes') };
      return [{ ...getCommonFields(metadata, usages, at), usage: formatUsage(total) }];
    });
    return toMetricsList('NodeMetrics', items);
  }

  /** Omits Pods with a container that hasn't been measured yet. */
  pods(namespace: string): MetricsList<PodMetrics> {
    const items = this.#sources.pods().flatMap((pod) => {
      if (namespace && pod.metadata.namespace !== namespace) return [];
      const running = runningContainers(pod);
      const histories = this.#histories.get(pod.spec?.nodeName ?? '');
      const usages = running.flatMap(({ id }) => histories?.get(id)?.consumption ?? []);
      if (usages.length === 0 || usages.length < running.length) return [];
      const containers = running.map(({ name }, index) => ({
        name,
        usage: formatUsage(usages[index]!),
      }));
      return [{ ...getCommonFields(pod.metadata, usages, usages[0]!.at), containers }];
    });
    return toMetricsList('PodMetrics', items);
  }

  /** Returns the start times of the running containers, by id. */
  #getStartTimes(): Map<string, number> {
    const running = this.#sources.pods().flatMap(runningContainers);
    return new Map(running.map(({ id, startedAt }) => [id, startedAt]));
  }
}

function runningContainers({ status }: Pod) {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return statuses.flatMap(({ name, containerID: id, state }) => {
    const startedAt = state?.running?.startedAt;
    return id && startedAt ? [{ name, id, startedAt: parseTime(startedAt) }] : [];
  });
}

function sum(usages: readonly Consumption[], field: 'cpu' | 'memoryBytes'): number {
  return usages.reduce((total, each) => total + each[field], 0);
}

function getCommonFields(
  { name, namespace, labels, creationTimestamp }: Stored['metadata'],
  usages: readonly Consumption[],
  at: number,
) {
  const windowMs = Math.max(0, ...usages.map((each) => each.windowMs));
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

/** Uses the same units as the real metrics server: nanocores and KiB. */
function formatUsage({
  cpu,
  memoryBytes,
}: Pick<Consumption, 'cpu' | 'memoryBytes'>): ResourceUsage {
  return { cpu: `${Math.ceil(cpu * 1e9)}n`, memory: `${Math.ceil(memoryBytes / 1024)}Ki` };
}
