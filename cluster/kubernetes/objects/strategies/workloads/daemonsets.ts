import type { DaemonSet, FieldError, ResourceStrategy } from 'course/kit';
import {
  checkChoice,
  checkNotNegative,
  requiredValue,
} from '../../../../../exercises/small-cluster/store/refused-values.ts';
import { fillTemplate } from '../pods/fill-pod-spec.ts';
import { checkLeeway } from './check-rolling-update.ts';
import { checkPodOwner } from './check-template.ts';
import { checkSameSelector } from './deployments.ts';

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
