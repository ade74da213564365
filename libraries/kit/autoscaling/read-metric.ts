import type { MetricSpec } from '../kubernetes.ts';
import { quantityMilliValue } from '../quantity/arithmetic.ts';
import { isMeasured, type LoadSources, type LoadTarget, podLoads } from './pod-load.ts';
import type { ScalerMetric } from './scaler-status.ts';

/**
 * Returns the data for one of a HorizontalPodAutoscaler's metrics, or the reason there is none.
 * Upstream: kubernetes v1.32, pkg/controller/podautoscaler/horizontal.go, computeStatusForResourceMetricGeneric.
 */
export function readMetric(
  spec: MetricSpec,
  { pods, measurements, now }: Pick<LoadSources, 'pods' | 'measurements' | 'now'>,
): ScalerMetric {
  const { type, containerResource } = spec;
  const container = containerResource?.container;
  const { name: resource = '', target: specTarget } = containerResource ?? spec.resource ?? {};
  const target: LoadTarget = specTarget?.averageValue
    ? { type: 'AverageValue', value: quantityMilliValue(specTarget.averageValue) }
    : { type: 'Utilization', value: specTarget?.averageUtilization ?? 0 };
  const isUtilization = target.type === 'Utilization';
  const title = `${resource}${container ? ' container' : ''} resource${isUtilization ? ' utilization (percentage of request)' : ''}`;
  const base = { title, resource, ...(container && { container }), target, pods: [] };
  if ((type !== 'Resource' && type !== 'ContainerResource') || target.value <= 0) {
    const message = `this cluster has no data for metrics of type ${type}`;
    return { ...base, problem: { reason: 'InvalidMetricSourceType', message } };
  }
  const toProblem = (detail: string) => ({
    reason: `FailedGet${type}Metric`,
    message: `failed to get ${resource} ${isUtilization ? 'utilization' : 'usage'}: ${detail}`,
  });
  const names = new Set(pods.map(({ metadata }) => metadata?.name));
  if (!measurements.some(({ metadata }) => names.has(metadata.name))) {
    const detail = `unable to get metrics for resource ${resource}: no metrics returned from resource metrics API`;
    return { ...base, problem: toProblem(detail) };
  }
  try {
    const loads = podLoads({ pods, measurements, resource, container, target, now });
    if (loads.some(isMeasured)) return { ...base, pods: loads };
    const detail = 'did not receive metrics for targeted pods (pods might be unready)';
    return { ...base, pods: loads, problem: toProblem(detail) };
  } catch (error) {
    return { ...base, problem: toProblem((error as Error).message) };
  }
}
