// What the steps of a search for devices have in common.
import type { DeviceConstraint, ExactDeviceRequest } from 'course/kit';
import type { PooledDevice } from './pools.ts';

/** A request, or one of its `firstAvailable` alternatives, resolved against one node's devices. */
export interface Demand {
  readonly claimIndex: number;
  /** `<request>`, or `<request>/<alternative>`. */
  readonly name: string;
  readonly request: ExactDeviceRequest;
  readonly count: number;
  /** The devices that pass its selectors and are available to it. */
  readonly candidates: readonly PooledDevice[];
  /** The claim's constraints that apply to it. Demands share these objects. */
  readonly constraints: readonly DeviceConstraint[];
}

/** The chosen devices, with one list per demand. */
export type Assignment = PooledDevice[][];

/** A problem to report on the Pod, such as a selector that fails. The scheduler itself is fine. */
export class AllocationError extends Error {}

export class AllocationTimeout extends AllocationError {}

/** Limits the work for one Pod on one node. It counts steps, because no decision may depend on real time. */
export class SearchBudget {
  /** CEL subtracts its own cost from this. */
  left = 100_000;

  spend(steps: number): void {
    this.left -= steps;
    if (this.left < 0) throw new AllocationTimeout('timed out trying to allocate devices');
  }
}

export function countDevices(demands: readonly Demand[]): number {
  return demands.reduce((sum, { count }) => sum + count, 0);
}
