import type { FieldError, HorizontalPodAutoscaler, ResourceStrategy } from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { checkPositive } from '../fields/counts.ts';
import { errorIf } from '../fields/rule-lists.ts';
import { checkMetric, checkReference } from './autoscaler-metrics.ts';

/** How fast an autoscaler may go in one direction. */
interface ScalingRules {
  readonly stabilizationWindowSeconds?: number;
  readonly selectPolicy?: string;
  readonly policies?: readonly { type?: string; value?: number; periodSeconds?: number }[];
}

type Behavior = Partial<Record<'scaleUp' | 'scaleDown', ScalingRules>>;

const busyProcessors = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } },
};

const all = { type: 'Percent', value: 100, periodSeconds: 15 };
const usualBehavior = {
  scaleUp: {
    stabilizationWindowSeconds: 0,
    selectPolicy: 'Max',
    policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, all],
  },
  scaleDown: { selectPolicy: 'Max', policies: [all] },
};

/** Upstream: kubernetes pkg/apis/autoscaling/v2/defaults.go and validation/validation.go. */
export const autoscalerStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as HorizontalPodAutoscaler;
    const metrics = spec?.metrics?.length ? spec.metrics : [busyProcessors];
    const behavior = spec?.behavior && { behavior: fillBehavior(spec.behavior) };
    return { ...object, spec: { minReplicas: 1, ...spec, metrics, ...behavior } };
  },
  validate(object) {
    const spec = (object as HorizontalPodAutoscaler).spec!;
    const { minReplicas = 1, maxReplicas = 0, metrics = [] } = spec;
    const atLeast = 'must be greater than or equal to';
    const scalesToZero = metrics.some(({ type }) => type === 'Object' || type === 'External');
    const toZero =
      'must specify at least one Object or External metric to support scaling to zero replicas';
    return [
      ...errorIf(minReplicas < 1, invalidValue('spec.minReplicas', minReplicas, `${atLeast} 1`)),
      ...checkPositive('spec.maxReplicas', maxReplicas),
      ...errorIf(
        maxReplicas < minReplicas,
        invalidValue('spec.maxReplicas', maxReplicas, `${atLeast} \`minReplicas\``),
      ),
      ...checkReference('spec.scaleTargetRef', spec.scaleTargetRef),
      ...checkGroup(spec.scaleTargetRef),
      ...metrics.flatMap((metric, i) => checkMetric(`spec.metrics[${i}]`, metric)),
      ...errorIf(minReplicas === 0 && !scalesToZero, forbiddenValue('spec.metrics', toZero)),
      ...(['scaleUp', 'scaleDown'] as const).flatMap((way) => {
        const rules = (spec.behavior as Behavior | undefined)?.[way];
        return rules ? checkRules(`spec.behavior.${way}`, rules) : [];
      }),
    ];
  },
};

function fillBehavior({ scaleUp, scaleDown }: Behavior): Behavior {
  return {
    scaleUp: { ...usualBehavior.scaleUp, ...scaleUp },
    scaleDown: { ...usualBehavior.scaleDown, ...scaleDown },
  };
}

/** Only a ReplicationController can be scaled and is in no group. */
function checkGroup({ kind = '', apiVersion = '' } = {}): FieldError[] {
  return errorIf(
    kind !== 'ReplicationController' && !/^[^/]+\//.test(apiVersion),
    invalidValue('spec.scaleTargetRef.apiVersion', apiVersion, 'apiVersion must specify API group'),
  );
}

function checkRules(field: string, rules: ScalingRules): FieldError[] {
  const { stabilizationWindowSeconds: window = 0, selectPolicy, policies = [] } = rules;
  return [
    ...checkRange(`${field}.stabilizationWindowSeconds`, window, 0, 3600),
    ...validateEnum(`${field}.selectPolicy`, selectPolicy, ['Disabled', 'Max', 'Min']),
    ...errorIf(
      policies.length === 0,
      requiredValue(`${field}.policies`, 'must specify at least one Policy'),
    ),
    ...policies.flatMap(({ type = '', value = 0, periodSeconds = 0 }, i) => [
      ...validateEnum(`${field}.policies[${i}].type`, type, ['Percent', 'Pods']),
      ...checkRange(`${field}.policies[${i}].value`, value, 1),
      ...checkRange(`${field}.policies[${i}].periodSeconds`, periodSeconds, 1, 1800),
    ]),
  ];
}

function checkRange(field: string, value: number, least: 0 | 1, most = value): FieldError[] {
  const above = least === 0 ? 'greater than or equal to zero' : 'greater than zero';
  return [
    ...errorIf(value < least, invalidValue(field, value, `must be ${above}`)),
    ...errorIf(value > most, invalidValue(field, value, `must be less than or equal to ${most}`)),
  ];
}
