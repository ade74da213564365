import type { Lease, ResourceStrategy } from 'course/kit';
import { checkCounts, checkPositive } from './fields/counts.ts';

/** Upstream: kubernetes pkg/apis/coordination/validation/validation.go. */
export const leaseStrategy: Partial<ResourceStrategy> = {
  validate(object) {
    const { spec = {} } = object as Lease;
    return [
      ...checkPositive('spec.leaseDurationSeconds', spec.leaseDurationSeconds),
      ...checkCounts('spec', spec, ['leaseTransitions']),
    ];
  },
};
