import { type Client, formatTime, type Pod, type Stored } from 'course/kit';

/**
 * Does what the scheduler and kubelets of a healthy cluster would: Pending Pods get a node and
 * become Running and Ready, and terminating Pods are removed.
 */
export function runPods(server: Client, now: number, node = 'node-1'): void {
  for (const pod of server.list('pods').items) {
    const { namespace = '', name, deletionTimestamp } = pod.metadata;
    if (deletionTimestamp) server.delete('pods', namespace, name, { gracePeriodSeconds: 0 });
    else if (!pod.status?.phase || pod.status.phase === 'Pending') startPod(server, pod, now, node);
  }
}

function startPod(server: Client, pod: Stored<Pod>, now: number, node: string): void {
  const { namespace = '', name } = pod.metadata;
  if (!pod.spec?.nodeName) server.bind(namespace, name, node);
  server.updateStatus('pods', readyPod(server.get('pods', namespace, name), now));
}

/**
 * Returns the Pod with the status that a kubelet reports when it is Running and has been Ready
 * since `now`.
 */
export function readyPod<T extends Pod>(pod: T, now: number): T {
  const time = formatTime(now);
  const otherConditions = (pod.status?.conditions ?? []).filter(({ type }) => type !== 'Ready');
  const ready = { type: 'Ready', status: 'True', lastTransitionTime: time };
  return {
    ...pod,
    status: {
      ...pod.status,
      phase: 'Running',
      startTime: time,
      conditions: [...otherConditions, ready],
    },
  };
}
