import type { ListMeta, ObjectMeta, Quantity } from 'course/kit';

const apiVersion = 'metrics.k8s.io/v1beta1';

/** What something uses: `cpu` in cores, `memory` in bytes. */
export interface ResourceUsage {
  readonly cpu: Quantity;
  readonly memory: Quantity;
}

interface Measured {
  readonly metadata: ObjectMeta;
  /** When it was measured last. */
  readonly timestamp: string;
  /** Over which time before that its CPU was measured: `15s`. */
  readonly window: string;
}

/** Upstream: github.com/kubernetes/metrics, pkg/apis/metrics/v1beta1/types.go. */
export interface NodeMetrics extends Measured {
  readonly usage: ResourceUsage;
}

export interface PodMetrics extends Measured {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceUsage }[];
}

/** A list as `metrics.k8s.io` gives it. */
export interface MetricsList<Item> {
  readonly kind: string;
  readonly apiVersion: string;
  readonly metadata: ListMeta;
  readonly items: readonly Item[];
}

export function listMetrics<Item>(kind: string, items: readonly Item[]): MetricsList<Item> {
  const named = items.map((item) => ({ kind, apiVersion, ...item }));
  return { kind: `${kind}List`, apiVersion, metadata: {}, items: named };
}
