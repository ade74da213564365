import type { ListMeta, ObjectMeta, Quantity } from 'course/kit';

const apiVersion = 'metrics.k8s.io/v1beta1';

/** `cpu` is in cores and `memory` in bytes. */
export interface ResourceUsage {
  readonly cpu: Quantity;
  readonly memory: Quantity;
}

interface MetricsBase {
  readonly metadata: ObjectMeta;
  /** The time of the latest measurement. */
  readonly timestamp: string;
  /** The interval over which CPU was averaged, such as `15s`. */
  readonly window: string;
}

/** Upstream: github.com/kubernetes/metrics, pkg/apis/metrics/v1beta1/types.go. */
export interface NodeMetrics extends MetricsBase {
  readonly usage: ResourceUsage;
}

export interface PodMetrics extends MetricsBase {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceUsage }[];
}

/** A list response of `metrics.k8s.io`. */
export interface MetricsList<Item> {
  readonly kind: string;
  readonly apiVersion: string;
  readonly metadata: ListMeta;
  readonly items: readonly Item[];
}

export function toMetricsList<Item>(kind: string, items: readonly Item[]): MetricsList<Item> {
  const typedItems = items.map((item) => ({ kind, apiVersion, ...item }));
  return { kind: `${kind}List`, apiVersion, metadata: {}, items: typedItems };
}
