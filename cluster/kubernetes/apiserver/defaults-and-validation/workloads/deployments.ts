import { type Deployment, deepEqual, type FieldError, type ResourceStrategy } from 'course/kit';
import {
  checkChoice,
  checkNotNegative,
  forbiddenValue,
  immutable,
  invalidValue,
  requiredValue,
} from '#apimachinery';
import { fillTemplate } from '../pods/default-pod-spec.ts';
import { checkLeeway } from './validate-rolling-update.ts';
import { checkPodOwner, type PodOwnerSpec } from './validate-template.ts';

/** Settled by upstream SetDefaults_Deployment and ValidateDeployment. */
export const deploymentStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...deployment } = object as Deployment;
    if (!spec) return object;
    const { replicas = 1, strategy = {}, revisionHistoryLimit = 10 } = spec;
    const { progressDeadlineSeconds = 600 } = spec;
    const { type = 'RollingUpdate' } = strategy;
    const leeway = { maxSurge: '25%', maxUnavailable: '25%', ...strategy.rollingUpdate };
    const rollingUpdate = type === 'RollingUpdate' && { rollingUpdate: leeway };
    const filled = {
      replicas,
      revisionHistoryLimit,
      progressDeadlineSeconds,
      strategy: { ...strategy, type, ...rollingUpdate },
      template: fillTemplate(spec.template),
    };
    return { ...deployment, spec: { ...spec, ...filled } };
  },
  validate(object, old) {
    const { spec } = object as Deployment;
    if (!spec) return [requiredValue('spec')];
    const { minReadySeconds = 0, progressDeadlineSeconds = 600 } = spec;
    return [
      ...checkNotNegative('spec.replicas', spec.replicas),
      ...checkPodOwner(spec, 'deployment'),
      ...checkStrategy(spec.strategy),
      ...checkNotNegative('spec.minReadySeconds', minReadySeconds),
      ...checkNotNegative('spec.revisionHistoryLimit', spec.revisionHistoryLimit),
      ...(progressDeadlineSeconds > minReadySeconds
        ? []
        : [
            invalidValue(
              'spec.progressDeadlineSeconds',
              progressDeadlineSeconds,
              'must be greater than minReadySeconds',
            ),
          ]),
      ...checkSameSelector(spec, old as Deployment | undefined),
    ];
  },
};

/** A workload that changed its selector would lose its Pods. */
export function checkSameSelector(
  { selector }: PodOwnerSpec,
  old: { readonly spec?: PodOwnerSpec } | undefined,
): FieldError[] {
  if (!old?.spec || deepEqual(selector, old.spec.selector)) return [];
  return [invalidValue('spec.selector', selector ?? null, immutable)];
}

function checkStrategy({ type, rollingUpdate }: NonNullable<Deployment['spec']>['strategy'] = {}) {
  if (type === 'RollingUpdate')
    return checkLeeway('spec.strategy.rollingUpdate', rollingUpdate ?? {});
  if (type !== 'Recreate')
    return checkChoice('spec.strategy.type', type, ['Recreate', 'RollingUpdate']);
  const why = "may not be specified when strategy `type` is 'Recreate'";
  return rollingUpdate ? [forbiddenValue('spec.strategy.rollingUpdate', why)] : [];
}
