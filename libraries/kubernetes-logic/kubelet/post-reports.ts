import { ApiError, type Client, deepEqual } from 'course/kit';
import type { PodReport } from './pod-workers.ts';

/**
 * Writes the changed statuses in a kubelet's reports to the apiserver, and removes deleted Pods
 * that have stopped. A write that conflicts has to wait for the next round.
 * Upstream: pkg/kubelet/status/status_manager.go.
 */
export function postReports(
  client: Pick<Client, 'updateStatus' | 'delete'>,
  reports: readonly PodReport[],
): void {
  for (const { pod, status, gone } of reports) {
    const { namespace = 'default', name, uid } = pod.metadata;
    try {
      // Most rounds change nothing, and comparing here is cheaper than letting the apiserver do it.
      if (!deepEqual(pod.status, status)) client.updateStatus('pods', { ...pod, status });
      if (gone)
        client.delete('pods', namespace, name, { gracePeriodSeconds: 0, preconditions: { uid } });
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
    }
  }
}
