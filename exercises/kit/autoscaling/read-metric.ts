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
  const { name: resource = '', target: wanted } = containerResource ?? spec.resource ?? {};
  const target: LoadTarget = wanted?.averageValue
    ? { type: 'AverageValue', value: quantityMilliValue(wanted.averageValue) }
    : { type: 'Utilization', value: wanted?.averageUtilization ?? 0 };
  const isShare = target.type === 'Utilization';
  const title = `${resource}${container ? ' container' : ''} resource${isShare ? ' utilization (percentage of request)' : ''}`;
  const about = { title, resource, ...(container && { container }), target, pods: [] };
  if ((type !== 'Resource' && type !== 'ContainerResource') || target.value <= 0) {
    const message = `this cluster has no data for metrics of type ${type}`;
    return { ...about, problem: { reason: 'InvalidMetricSourceType', message } };
  }
  const because = (why: string) => ({
    reason: `FailedGet${type}Metric`,
    message: `failed to get ${resource} ${isShare ? 'utilization' : 'usage'}: ${why}`,
  });
  const names = new Set(pods.map(({ metadata }) => metadata?.name));
  if (!measurements.some(({ metadata }) => names.has(metadata.name))) {
    const why = `unable to get metrics for resource ${resource}: no metrics returned from resource metrics API`;
    return { ...about, problem: because(why) };
  }
  try {
    const loads = podLoads({ pods, measurements, resource, container, target, now });
    if (loads.some(isMeasured)) return { ...about, pods: loads };
    const why = 'did not receive metrics for targeted pods (pods might be unready)';
    return { ...about, pods: loads, problem: because(why) };
  } catch (error) {
    return { ...about, problem: because((error as Error).message) };
  }
}
