import type { NodeInfo, Pod, PodDisruptionBudget, PodStatus } from 'course/kit';
import type { Candidate, Fits } from '#exercise/scheduler/preemption';

/** A Pod with this priority. */
export function pod(name: string, priority?: number, status?: PodStatus): Pod {
  return {
    metadata: { name },
    spec: { containers: [], ...(priority !== undefined && { priority }) },
    ...(status && { status }),
  };
}

/** A Pod that budgets can cover: its label `app` is its name without the number at the end. */
export function labeled(name: string, priority?: number): Pod {
  return { ...pod(name, priority), metadata: { name, labels: { app: name.replace(/\d+$/, '') } } };
}

/** A Pod that was started at this minute of an hour. */
export function started(name: string, priority: number, minute: number): Pod {
  const startTime = `2026-01-01T10:${String(minute).padStart(2, '0')}:00Z`;
  return pod(name, priority, { startTime });
}

/** A Pod that is being deleted because the scheduler needed its place. */
export function preempted(name: string, priority?: number): Pod {
  const reason = 'PreemptionByScheduler';
  const conditions = [{ type: 'DisruptionTarget', status: 'True', reason }];
  return leaving(pod(name, priority, { conditions }));
}

/** The same Pod, but it is being deleted. */
export function leaving(each: Pod): Pod {
  return { ...each, metadata: { ...each.metadata, deletionTimestamp: '2026-01-01T10:00:00Z' } };
}

/** The same Pod or budget, but in this namespace. */
export function moveTo<T extends Pod | PodDisruptionBudget>(namespace: string, each: T): T {
  return { ...each, metadata: { ...each.metadata, namespace } };
}

export function nodeInfo(name: string, ...pods: Pod[]): NodeInfo {
  return { node: { metadata: { name } }, pods };
}

/** Covers the Pods with this label `app`. So many of them may go. */
export function budget(app: string, disruptionsAllowed?: number): PodDisruptionBudget {
  return {
    metadata: { name: app },
    spec: { selector: { matchLabels: { app } } },
    ...(disruptionsAllowed !== undefined && {
      status: { disruptionsAllowed, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2 },
    }),
  };
}

/** A node with so much room beside the new Pod. `sizes` says what each Pod takes, else it takes 1. */
export function room(free: number, sizes: Readonly<Record<string, number>> = {}): Fits {
  const fits: Fits = (pods) =>
    pods.reduce((sum, each) => sum + (sizes[nameOf(each)] ?? 1), 0) <= free;
  return fits;
}

export function candidate(nodeName: string, victims: Pod[], violations = 0): Candidate {
  return { nodeName, victims, violations };
}

/** A candidate with the names of its victims: what a test compares, because it is short. */
export function shorten(answer: Candidate | undefined) {
  if (!answer) return answer;
  const { nodeName, victims, violations } = answer;
  return { nodeName, victims: victims.map(nameOf), violations };
}

export function nameOf({ metadata }: Pod): string {
  return metadata?.name ?? '';
}
