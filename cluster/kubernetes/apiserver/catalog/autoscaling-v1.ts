import { apiResources, type Unstructured } from 'course/kit';
import type { OtherVersion } from './served-resource.ts';

interface Scaler extends Unstructured {
  spec?: {
    targetCPUUtilizationPercentage?: number;
    metrics?: readonly Metric[];
    [field: string]: unknown;
  };
}

interface Metric {
  readonly type: string;
  readonly resource?: {
    readonly name: string;
    readonly target: { readonly type: string; readonly averageUtilization?: number };
  };
}

/** The first version of HorizontalPodAutoscaler knew CPU alone. Upstream: kubernetes pkg/apis/autoscaling/v1/conversion.go. */
export const scalerInV1: OtherVersion = {
  of: apiResources.horizontalpodautoscalers,
  read(object) {
    const { spec: { metrics = [], ...spec } = {}, ...rest } = object as Scaler;
    const cpu = metrics.find(({ resource }) => resource?.name === 'cpu');
    const percentage = cpu?.resource?.target.averageUtilization;
    const target = percentage !== undefined && { targetCPUUtilizationPercentage: percentage };
    return { ...rest, apiVersion: 'autoscaling/v1', spec: { ...spec, ...target } };
  },
  write(object) {
    const { spec: { targetCPUUtilizationPercentage, ...spec } = {}, ...rest } = object as Scaler;
    const target = {
      type: 'Utilization',
      averageUtilization: targetCPUUtilizationPercentage ?? 80,
    };
    const metrics = [{ type: 'Resource', resource: { name: 'cpu', target } }];
    return { ...rest, apiVersion: 'autoscaling/v2', spec: { ...spec, metrics } };
  },
};
