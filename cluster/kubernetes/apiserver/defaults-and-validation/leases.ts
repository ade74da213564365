import type { Lease, ResourceStrategy } from 'course/kit';
import { validateNonNegativeFields, validatePositive } from './fields/counts.ts';

/**
 * The strategy for Leases.
 * Upstream: kubernetes pkg/apis/coordination/validation/validation.go.
 */
export const leaseStrategy: Partial<ResourceStrategy> = {
  validate(object) {
    const { spec = {} } = object as Lease;
    return [
      ...validatePositive('spec.leaseDurationSeconds', spec.leaseDurationSeconds),
      ...validateNonNegativeFields('spec', spec, ['leaseTransitions']),
    ];
  },
};
