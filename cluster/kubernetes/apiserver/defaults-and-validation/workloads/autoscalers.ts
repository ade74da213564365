import type {
  FieldError,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerBehavior,
  HPAScalingRules,
  ResourceStrategy,
} from 'course/kit';
import { validateEnum } from '#apimachinery';
import { validatePositive } from '../fields/counts.ts';
import { forbiddenIf, invalidIf, requiredIf } from '../fields/validators.ts';
import { validateCrossVersionObjectReference, validateMetricSpec } from './autoscaler-metrics.ts';

const defaultCpuMetric = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } },
};

const fullPercentPolicy = { type: 'Percent', value: 100, periodSeconds: 15 };
const behaviorDefaults = {
  scaleUp: {
    stabilizationWindowSeconds: 0,
    selectPolicy: 'Max',
    policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, fullPercentPolicy],
  },
  scaleDown: { selectPolicy: 'Max', policies: [fullPercentPolicy] },
};

/**
 * Defaults and validates HorizontalPodAutoscalers.
 * Upstream: kubernetes pkg/apis/autoscaling/v2/defaults.go and validation/validation.go.
 */
export const autoscalerStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as HorizontalPodAutoscaler;
    const metrics = spec?.metrics?.length ? spec.metrics : [defaultCpuMetric];
    const behavior = spec?.behavior && { behavior: defaultBehavior(spec.behavior) };
    return { ...object, spec: { minReplicas: 1, ...spec, metrics, ...behavior } };
  },
  validate(object) {
    const spec = (object as HorizontalPodAutoscaler).spec!;
    const { minReplicas = 1, maxReplicas = 0, metrics = [] } = spec;
    const atLeast = 'must be greater than or equal to';
    const scalesToZero = metrics.some(({ type }) => type === 'Object' || type === 'External');
    const scaleToZeroDetail =
      'must specify at least one Object or External metric to support scaling to zero replicas';
    return [
      ...invalidIf(minReplicas < 1, 'spec.minReplicas', minReplicas, `${atLeast} 1`),
      ...validatePositive('spec.maxReplicas', maxReplicas),
      ...invalidIf(
        maxReplicas < minReplicas,
        'spec.maxReplicas',
        maxReplicas,
        `${atLeast} \`minReplicas\``,
      ),
      ...validateCrossVersionObjectReference('spec.scaleTargetRef', spec.scaleTargetRef),
      ...validateTargetGroup(spec.scaleTargetRef),
      ...metrics.flatMap((metric, i) => validateMetricSpec(`spec.metrics[${i}]`, metric)),
      ...forbiddenIf(minReplicas === 0 && !scalesToZero, 'spec.metrics', scaleToZeroDetail),
      ...(['scaleUp', 'scaleDown'] as const).flatMap((direction) => {
        const rules = spec.behavior?.[direction];
        return rules ? validateScalingRules(`spec.behavior.${direction}`, rules) : [];
      }),
    ];
  },
};

function defaultBehavior({
  scaleUp,
  scaleDown,
}: HorizontalPodAutoscalerBehavior): HorizontalPodAutoscalerBehavior {
  return {
    scaleUp: { ...behaviorDefaults.scaleUp, ...scaleUp },
    scaleDown: { ...behaviorDefaults.scaleDown, ...scaleDown },
  };
}

/**
 * Requires an API group in the scale target. ReplicationController is the only scalable kind
 * without one.
 */
function validateTargetGroup({ kind = '', apiVersion = '' } = {}): FieldError[] {
  return invalidIf(
    kind !== 'ReplicationController' && !/^[^/]+\//.test(apiVersion),
    'spec.scaleTargetRef.apiVersion',
    apiVersion,
    'apiVersion must specify API group',
  );
}

function validateScalingRules(field: string, rules: HPAScalingRules): FieldError[] {
  const { stabilizationWindowSeconds: window = 0, selectPolicy, policies = [] } = rules;
  return [
    ...validateRange(`${field}.stabilizationWindowSeconds`, window, 0, 3600),
    ...validateEnum(`${field}.selectPolicy`, selectPolicy, ['Disabled', 'Max', 'Min']),
    ...requiredIf(policies.length === 0, `${field}.policies`, 'must specify at least one Policy'),
    ...policies.flatMap(({ type = '', value = 0, periodSeconds = 0 }, i) => [
      ...validateEnum(`${field}.policies[${i}].type`, type, ['Percent', 'Pods']),
      ...validateRange(`${field}.policies[${i}].value`, value, 1),
      ...validateRange(`${field}.policies[${i}].periodSeconds`, periodSeconds, 1, 1800),
    ]),
  ];
}

function validateRange(field: string, value: number, min: 0 | 1, max = value): FieldError[] {
  const lowerBound = min === 0 ? 'greater than or equal to zero' : 'greater than zero';
  return [
    ...invalidIf(value < min, field, value, `must be ${lowerBound}`),
    ...invalidIf(value > max, field, value, `must be less than or equal to ${max}`),
  ];
}
