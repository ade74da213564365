import { formatTime, isPodReady, type Pod, type Stored } from 'course/kit';
import { plural } from '#simulation';
import type { SmallCluster } from '#small-cluster';
import { podName } from './part.ts';

/** The ordinal of the Pod whose node the user can disconnect. */
export const disconnectableOrdinal = 1;

/**
 * Stands in for the kubelets, one node per ordinal, and tracks the disks, which outlive the Pods.
 */
export class FakeNodes {
  /** The number of database rows on each disk, by ordinal. */
  readonly #rows = new Map<number, number>();
  readonly #cluster: SmallCluster;
  isDisconnected = false;

  constructor(cluster: SmallCluster) {
    this.#cluster = cluster;
  }

  countRows(ordinal: number): number {
    return this.#rows.get(ordinal) ?? 0;
  }

  /** Advances every Pod by one step and describes what changed. */
  tick(): string[] {
    return this.#cluster.server.list('pods').items.flatMap((pod) => {
      const ordinal = Number(pod.metadata.name.replace('db-', ''));
      const isDisconnected = this.isDisconnected && ordinal === disconnectableOrdinal;
      if (pod.status?.phase === 'Running') this.#rows.set(ordinal, this.countRows(ordinal) + 1);
      if (isDisconnected) return [];
      if (pod.metadata.deletionTimestamp) return this.#stop(pod, ordinal);
      return pod.status?.phase === 'Pending' || !pod.status?.phase ? this.#start(pod, ordinal) : [];
    });
  }

  /** Marks a Pod as Failed, as if its container had exited with an error. */
  fail(pod: Stored<Pod>): void {
    this.#setStatus(pod, 'Failed', false);
  }

  /**
   * Disconnects or reconnects the node. Its Pod counts as not ready while the kubelet can't report.
   */
  setDisconnected(isDisconnected: boolean): void {
    this.isDisconnected = isDisconnected;
    const { items } = this.#cluster.server.list('pods');
    const pod = items.find(({ metadata }) => metadata.name === podName(disconnectableOrdinal));
    if (pod?.status?.phase === 'Running' && isPodReady(pod) === isDisconnected)
      this.#setStatus(pod, 'Running', !isDisconnected);
  }

  #start(pod: Stored<Pod>, ordinal: number): string[] {
    const { server } = this.#cluster;
    server.bind('default', pod.metadata.name, `node-${ordinal}`);
    this.#setStatus(server.get('pods', 'default', pod.metadata.name), 'Running', true);
    return [
      plural(
        '{name} is ready. It finds {count} row on its disk.',
        '{name} is ready. It finds {count} rows on its disk.',
        this.countRows(ordinal),
        { name: podName(ordinal) },
      ),
    ];
  }

  #stop({ metadata }: Stored<Pod>, ordinal: number): string[] {
    this.#cluster.server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    return [
      plural(
        '{name} has stopped and is gone. Its disk remains, with {count} row.',
        '{name} has stopped and is gone. Its disk remains, with {count} rows.',
        this.countRows(ordinal),
        { name: metadata.name },
      ),
    ];
  }

  #setStatus(pod: Stored<Pod>, phase: string, ready: boolean): void {
    const lastTransitionTime = formatTime(this.#cluster.clock.now());
    const condition = { type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime };
    const status = { ...pod.status, phase, conditions: [condition] };
    this.#cluster.server.updateStatus('pods', { ...pod, status });
  }
}
