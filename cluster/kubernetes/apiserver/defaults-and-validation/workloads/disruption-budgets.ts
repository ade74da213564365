import type { PodDisruptionBudget, ResourceStrategy } from 'course/kit';
import { validateEnum } from '#apimachinery';
import { validateAtMost100Percent, validateIntOrPercent } from '../fields/counts.ts';
import { asGoStruct } from '../fields/go-struct.ts';
import { validateLabelSelector } from '../fields/selectors.ts';
import { invalidIf } from '../fields/validators.ts';

const specFields = ['minAvailable', 'selector', 'maxUnavailable', 'unhealthyPodEvictionPolicy'];

/** Upstream: kubernetes pkg/apis/policy/validation/validation.go, ValidatePodDisruptionBudgetSpec. */
export const disruptionBudgetStrategy: Partial<ResourceStrategy> = {
  validate(object) {
    const { spec = {} } = object as PodDisruptionBudget;
    const bothSetDetail = 'minAvailable and maxUnavailable cannot be both set';
    return [
      ...invalidIf(
        spec.minAvailable !== undefined && spec.maxUnavailable !== undefined,
        'spec',
        asGoStruct(spec, specFields),
        bothSetDetail,
      ),
      ...(['minAvailable', 'maxUnavailable'] as const).flatMap((name) => [
        ...validateIntOrPercent(`spec.${name}`, spec[name]),
        ...validateAtMost100Percent(`spec.${name}`, spec[name]),
      ]),
      ...validateLabelSelector('spec.selector', spec.selector),
      ...validateEnum('spec.unhealthyPodEvictionPolicy', spec.unhealthyPodEvictionPolicy, [
        'AlwaysAllow',
        'IfHealthyBudget',
      ]),
    ];
  },
};
