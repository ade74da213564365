import type { Clock, Pod, Quantity, Stored } from 'course/kit';
import {
  type ContainerRuntime,
  getPodRequest,
  isFinished,
  type PodEvent,
  type PodReport,
  type Rejection,
  rejectForResources,
  toNumber,
} from '#kubernetes-logic';
import { requestsMore } from '../../objects/pod-resources.ts';
import type { RuntimeState } from '../runtime/runtime-state.ts';
import { PodAllocation } from './pod-allocation.ts';
import { findResizePending, withObservedGeneration, withResizeStatus } from './resize-status.ts';

export interface AllocationManagerOptions {
  readonly runtime: ContainerRuntime;
  readonly state: RuntimeState;
  readonly clock: Clock;
  readonly allocatable: Readonly<Record<string, Quantity>>;
}

const qosOrder = ['Guaranteed', 'Burstable', 'BestEffort'];

/**
 * The kubelet's side of in-place resize. A container's resources are *desired* in the spec, become
 * *allocated* once the node has room, and are *actual* once the runtime has applied them. The rest
 * of the kubelet only sees the allocated ones.
 * Upstream: kubernetes v1.34, pkg/kubelet/allocation/allocation_manager.go.
 */
export class AllocationManager {
  readonly #options: AllocationManagerOptions;
  #allocations = new Map<string, PodAllocation>();

  constructor(options: AllocationManagerOptions) {
    this.#options = options;
  }

  /** Starts the resizes that fit, and returns the node's Pods with their allocated resources. */
  sync(pods: readonly Stored<Pod>[]): Stored<Pod>[] {
    const { runtime, state, clock } = this.#options;
    const allocations = pods.map((pod) => {
      const allocation = this.#allocations.get(pod.metadata.uid) ?? new PodAllocation(pod, state);
      allocation.update(pod);
      return allocation;
    });
    this.#allocations = new Map(allocations.map((each) => [each.desired.metadata.uid, each]));
    const active = allocations.filter(({ desired }) => !isFinished(desired));
    const resizable = active.filter(({ desired }) => !desired.metadata.deletionTimestamp);
    for (const allocation of resizable.filter((each) => each.isPending).sort(byUrgency)) {
      const others = active.filter((each) => each !== allocation).map((each) => each.allocated);
      allocation.rejection = this.#findRejection(allocation.desired, others);
      if (!allocation.rejection) allocation.admit();
    }
    for (const allocation of resizable) allocation.actuate(runtime, clock.now());
    return allocations.map(({ allocated }) => allocated);
  }

  /** Completes the report for a Pod that `sync` returned. */
  completeReport(report: PodReport): PodReport {
    const allocation = this.#allocations.get(report.pod.metadata.uid)!;
    const pod = allocation.desired;
    const status = withResizeStatus(report.status, allocation, this.#options.clock.now());
    return { ...report, pod, status: withObservedGeneration(status, pod.metadata.generation) };
  }

  /** Returns an Event if the Pod's resize has completed since the last call. */
  takeEvents({ metadata }: Stored<Pod>): PodEvent[] {
    return this.#allocations.get(metadata.uid)?.takeEvents() ?? [];
  }

  #findRejection(pod: Pod, others: readonly Pod[]): Rejection | undefined {
    const { pods: _, ...allocatable } = this.#options.allocatable;
    for (const name of ['memory', 'cpu']) {
      const requested = getPodRequest(pod, name);
      const capacity = toNumber(name, allocatable[name]!);
      const message = `Node didn't have enough capacity: ${name}, requested: ${requested}, capacity: ${capacity}`;
      if (requested > capacity) return { reason: 'Infeasible', message };
    }
    const rejection = rejectForResources(pod, others, allocatable);
    return rejection && { ...rejection, reason: 'Deferred' };
  }
}

/** Resizes that need no extra room go first, then by priority, QoS class and time spent waiting. */
function byUrgency(a: PodAllocation, b: PodAllocation): number {
  const rank = ({ desired, allocated }: PodAllocation) => [
    Number(requestsMore(desired, allocated)),
    -(desired.spec?.priority ?? 0),
    qosOrder.indexOf(desired.status?.qosClass ?? ''),
    Date.parse(findResizePending(desired)?.lastTransitionTime ?? '') || Number.MAX_SAFE_INTEGER,
  ];
  const other = rank(b);
  return (
    rank(a)
      .map((value, i) => value - other[i]!)
      .find(Boolean) ?? 0
  );
}
