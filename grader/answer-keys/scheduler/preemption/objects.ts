import type { NodeInfo, Pod, PodDisruptionBudget, PodStatus } from 'course/kit';
import type { Candidate, Fits } from '#exercise/scheduler/preemption';

/** Creates a Pod with this priority. */
export function pod(name: string, priority?: number, status?: PodStatus): Pod {
  return {
    metadata: { name },
    spec: { containers: [], ...(priority !== undefined && { priority }) },
    ...(status && { status }),
  };
}

/**
 * Creates a Pod that a budget can cover. Its `app` label is its name without any trailing number.
 */
export function labeledPod(name: string, priority?: number): Pod {
  return { ...pod(name, priority), metadata: { name, labels: { app: name.replace(/\d+$/, '') } } };
}

/** Creates a Pod that started at the given minute of a fixed hour. */
export function startedPod(name: string, priority: number, minute: number): Pod {
  const startTime = `2026-01-01T10:${String(minute).padStart(2, '0')}:00Z`;
  return pod(name, priority, { startTime });
}

/** Creates a Pod that is terminating because the scheduler preempted it. */
export function preemptedPod(name: string, priority?: number): Pod {
  const reason = 'PreemptionByScheduler';
  const conditions = [{ type: 'DisruptionTarget', status: 'True', reason }];
  return asTerminating(pod(name, priority, { conditions }));
}

/** Returns a copy of the Pod with a deletionTimestamp. */
export function asTerminating(base: Pod): Pod {
  return { ...base, metadata: { ...base.metadata, deletionTimestamp: '2026-01-01T10:00:00Z' } };
}

/** Returns a copy of the Pod or budget in another namespace. */
export function inNamespace<T extends Pod | PodDisruptionBudget>(namespace: string, object: T): T {
  return { ...object, metadata: { ...object.metadata, namespace } };
}

export function nodeInfo(name: string, ...pods: Pod[]): NodeInfo {
  return { node: { metadata: { name } }, pods };
}

/** Creates a PodDisruptionBudget for the Pods with this `app` label. */
export function budget(app: string, disruptionsAllowed?: number): PodDisruptionBudget {
  return {
    metadata: { name: app },
    spec: { selector: { matchLabels: { app } } },
    ...(disruptionsAllowed !== undefined && {
      status: { disruptionsAllowed, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2 },
    }),
  };
}

/**
 * Creates the `fits` callback for a node that has `free` units left once the new Pod is on it.
 * `sizes` gives each Pod's size by name, and defaults to 1.
 */
export function fitsWithin(free: number, sizes: Readonly<Record<string, number>> = {}): Fits {
  const fits: Fits = (pods) =>
    pods.reduce((sum, each) => sum + (sizes[nameOf(each)] ?? 1), 0) <= free;
  return fits;
}

export function candidate(nodeName: string, victims: Pod[], violations = 0): Candidate {
  return { nodeName, victims, violations };
}

/** Replaces a candidate's victims with their names, to keep comparisons short. */
export function summarize(result: Candidate | undefined) {
  if (!result) return result;
  const { nodeName, victims, violations } = result;
  return { nodeName, victims: victims.map(nameOf), violations };
}

export function nameOf({ metadata }: Pod): string {
  return metadata?.name ?? '';
}
