import { apiResources, type MetricSpec, type Unstructured } from 'course/kit';
import type { VersionConverter } from './served-resource.ts';

interface Autoscaler extends Unstructured {
  spec?: {
    targetCPUUtilizationPercentage?: number;
    metrics?: readonly MetricSpec[];
    [field: string]: unknown;
  };
}

/**
 * Converts HorizontalPodAutoscalers to and from `autoscaling/v1`, which only supports a CPU target.
 * Upstream: kubernetes pkg/apis/autoscaling/v1/conversion.go.
 */
export const autoscalingV1Converter: VersionConverter = {
  storageResource: apiResources.horizontalpodautoscalers,
  read(object) {
    const { spec: { metrics = [], ...spec } = {}, ...rest } = object as Autoscaler;
    const cpu = metrics.find(({ resource }) => resource?.name === 'cpu');
    const percentage = cpu?.resource?.target.averageUtilization;
    const target = percentage !== undefined && { targetCPUUtilizationPercentage: percentage };
    return { ...rest, apiVersion: 'autoscaling/v1', spec: { ...spec, ...target } };
  },
  write(object) {
    const { spec: { targetCPUUtilizationPercentage, ...spec } = {}, ...rest } =
      object as Autoscaler;
    const target = {
      type: 'Utilization',
      averageUtilization: targetCPUUtilizationPercentage ?? 80,
    };
    const metrics = [{ type: 'Resource', resource: { name: 'cpu', target } }];
    return { ...rest, apiVersion: 'autoscaling/v2', spec: { ...spec, metrics } };
  },
};
