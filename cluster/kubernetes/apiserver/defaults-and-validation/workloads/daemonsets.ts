import type { DaemonSet, FieldError, ResourceStrategy } from 'course/kit';
import { checkChoice, checkNotNegative, requiredValue } from '#apimachinery';
import { fillTemplate } from '../pods/default-pod-spec.ts';
import { checkSameSelector } from './deployments.ts';
import { checkLeeway } from './validate-rolling-update.ts';
import { checkPodOwner } from './validate-template.ts';

/** Settled by upstream SetDefaults_DaemonSet and ValidateDaemonSet. */
export const daemonSetStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...set } = object as DaemonSet;
    if (!spec) return object;
    const { updateStrategy = {}, revisionHistoryLimit = 10 } = spec;
    const { type = 'RollingUpdate' } = updateStrategy;
    const leeway = { maxSurge: 0, maxUnavailable: 1, ...updateStrategy.rollingUpdate };
    const rollingUpdate = type === 'RollingUpdate' && { rollingUpdate: leeway };
    const filled = {
      revisionHistoryLimit,
      template: fillTemplate(spec.template),
      updateStrategy: { ...updateStrategy, type, ...rollingUpdate },
    };
    return { ...set, spec: { ...spec, ...filled } };
  },
  validate(object, old) {
    const { spec } = object as DaemonSet;
    if (!spec) return [requiredValue('spec')];
    return [
      ...checkPodOwner(spec, 'daemonset'),
      ...checkNotNegative('spec.minReadySeconds', spec.minReadySeconds),
      ...checkUpdateStrategy(spec.updateStrategy),
      ...checkSameSelector(spec, old as DaemonSet | undefined),
    ];
  },
};

type UpdateStrategy = NonNullable<DaemonSet['spec']>['updateStrategy'];

function checkUpdateStrategy({ type, rollingUpdate }: UpdateStrategy = {}): FieldError[] {
  if (type === 'RollingUpdate')
    return checkLeeway('spec.updateStrategy.rollingUpdate', rollingUpdate ?? {});
  return checkChoice('spec.updateStrategy.type', type, ['RollingUpdate', 'OnDelete']);
}
