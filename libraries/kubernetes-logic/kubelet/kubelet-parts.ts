import type * as actions from '#exercise/kubelet/compute-pod-actions';
import type * as status from '#exercise/kubelet/pod-phase-and-conditions';
import type * as probes from '#exercise/kubelet/probe-worker';

/** The exports of `kubelet/compute-pod-actions` that a kubelet uses. */
export type PodActionsPart = Pick<typeof actions, 'computePodActions' | 'CrashLoopBackOff'>;
/** The exports of `kubelet/pod-phase-and-conditions` that a kubelet uses. */
export type PodStatusPart = Pick<typeof status, 'nextStatus'>;
/** The exports of `kubelet/probe-worker` that a kubelet uses. */
export interface ProbesPart extends Pick<typeof probes, 'withDefaults' | 'withProbeResults'> {
  readonly ProbeWorker: new (
    ...args: ConstructorParameters<typeof probes.ProbeWorker>
  ) => Pick<probes.ProbeWorker, 'containerID' | 'result' | 'tick'>;
}

/**
 * The exercise modules that `PodWorkers` is built from. Each is the reference solution or the
 * learner's file.
 */
export interface KubeletParts {
  readonly actions: PodActionsPart;
  readonly status: PodStatusPart;
  readonly probes: ProbesPart;
}
