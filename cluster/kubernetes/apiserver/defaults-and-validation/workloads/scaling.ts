import type {
  FieldError,
  HorizontalPodAutoscaler,
  PodDisruptionBudget,
  ResourceStrategy,
} from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import { checkSelector } from '../fields/selectors.ts';
import { checkCount } from './validate-rolling-update.ts';

const busyProcessors = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } },
};

/** Settled by kubernetes pkg/apis/autoscaling/v2/defaults.go and validation/validation.go. */
export const autoscalerStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...scaler } = object as HorizontalPodAutoscaler;
    if (!spec) return object;
    const metrics = spec.metrics?.length ? spec.metrics : [busyProcessors];
    return { ...scaler, spec: { minReplicas: 1, ...spec, metrics } };
  },
  validate(object) {
    const { spec } = object as HorizontalPodAutoscaler;
    if (!spec) return [requiredValue('spec')];
    const { minReplicas = 1, maxReplicas = 0, scaleTargetRef: target } = spec;
    const wrong = (name: string, value: number, why: string) => [
      invalidValue(`spec.${name}`, value, why),
    ];
    return [
      ...(minReplicas < 1
        ? wrong('minReplicas', minReplicas, 'must be greater than or equal to 1')
        : []),
      ...(maxReplicas < 1 ? wrong('maxReplicas', maxReplicas, 'must be greater than 0') : []),
      ...(maxReplicas < minReplicas
        ? wrong('maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`')
        : []),
      ...(['kind', 'name'] as const)
        .filter((name) => !target?.[name])
        .map((name) => requiredValue(`spec.scaleTargetRef.${name}`)),
    ];
  },
};

/** Settled by kubernetes pkg/apis/policy/validation/validation.go, ValidatePodDisruptionBudgetSpec. */
export const budgetStrategy: Partial<ResourceStrategy> = {
  validate(object): FieldError[] {
    const { spec = {} } = object as PodDisruptionBudget;
    const { minAvailable, maxUnavailable, selector } = spec;
    const both = 'minAvailable and maxUnavailable cannot be both set';
    return [
      ...(minAvailable !== undefined && maxUnavailable !== undefined
        ? [invalidValue('spec', spec, both)]
        : []),
      ...(minAvailable === undefined ? [] : checkCount('spec.minAvailable', minAvailable)),
      ...(maxUnavailable === undefined ? [] : checkCount('spec.maxUnavailable', maxUnavailable)),
      ...checkSelector('spec.selector', selector),
    ];
  },
};
