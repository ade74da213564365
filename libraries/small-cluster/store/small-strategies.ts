import {
  apiResources,
  type FieldError,
  type Pod,
  type ResourceName,
  type ResourceStrategy,
  type Unstructured,
} from 'course/kit';
import { podGracePeriod } from '#kubernetes-logic';

/**
 * Returns a minimal strategy with only the rules that a controller can run into. Nothing is
 * defaulted except a new Pod's status.
 */
export function smallStrategy(resource: ResourceName): ResourceStrategy {
  const pods: Partial<ResourceStrategy> = {
    admit: (pod, old) => (old ? pod : { ...pod, status: { phase: 'Pending' } }),
    gracePeriodSeconds: (pod, requested) => podGracePeriod(pod as Pod, requested),
  };
  return {
    resource: apiResources[resource],
    validate: validateReplicas,
    ...(resource === 'pods' && pods),
  };
}

function validateReplicas({ spec }: Unstructured): FieldError[] {
  const { replicas = 0 } = (spec ?? {}) as { replicas?: number };
  if (replicas >= 0) return [];
  const detail = 'must be greater than or equal to 0';
  return [{ type: 'FieldValueInvalid', field: 'spec.replicas', badValue: replicas, detail }];
}
