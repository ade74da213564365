import { formatTime, isPodReady, type Pod, type Stored } from 'course/kit';
import { countNoun } from '#simulation';
import type { SmallCluster } from '#small-cluster';
import { podName } from './part.ts';

/** The ordinal whose node can be cut off. */
export const remote = 1;

/** A node for each ordinal, with its kubelet, and the disks, which are somewhere else. */
export class Nodes {
  /** How many rows the disk of each ordinal has. */
  readonly #rows = new Map<number, number>();
  readonly #cluster: SmallCluster;
  isCut = false;

  constructor(cluster: SmallCluster) {
    this.#cluster = cluster;
  }

  rows(ordinal: number): number {
    return this.#rows.get(ordinal) ?? 0;
  }

  /** Each Pod goes on by one step. Says what has changed. */
  work(): string[] {
    return this.#cluster.server.list('pods').items.flatMap((pod) => {
      const ordinal = Number(pod.metadata.name.replace('db-', ''));
      const isCut = this.isCut && ordinal === remote;
      if (pod.status?.phase === 'Running') this.#rows.set(ordinal, this.rows(ordinal) + 1);
      if (isCut) return [];
      if (pod.metadata.deletionTimestamp) return this.#end(pod, ordinal);
      return pod.status?.phase === 'Pending' || !pod.status?.phase ? this.#start(pod, ordinal) : [];
    });
  }

  /** The container of a Pod ends with an error. */
  fail(pod: Stored<Pod>): void {
    this.#report(pod, 'Failed', false);
  }

  /** A Pod on a silent node counts as not ready, until its kubelet is heard again. */
  cutOff(isCut: boolean): void {
    this.isCut = isCut;
    const { items } = this.#cluster.server.list('pods');
    const pod = items.find(({ metadata }) => metadata.name === podName(remote));
    if (pod?.status?.phase === 'Running' && isPodReady(pod) === isCut)
      this.#report(pod, 'Running', !isCut);
  }

  #start(pod: Stored<Pod>, ordinal: number): string[] {
    const { server } = this.#cluster;
    server.bind('default', pod.metadata.name, `node-${ordinal}`);
    this.#report(server.get('pods', 'default', pod.metadata.name), 'Running', true);
    const found = countNoun(this.rows(ordinal), 'row');
    return [`${podName(ordinal)} is ready. It finds ${found} on its disk.`];
  }

  #end({ metadata }: Stored<Pod>, ordinal: number): string[] {
    this.#cluster.server.delete('pods', 'default', metadata.name, { gracePeriodSeconds: 0 });
    const left = countNoun(this.rows(ordinal), 'row');
    return [`${metadata.name} has stopped and is gone. Its disk remains, with ${left}.`];
  }

  #report(pod: Stored<Pod>, phase: string, ready: boolean): void {
    const lastTransitionTime = formatTime(this.#cluster.clock.now());
    const condition = { type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime };
    const status = { ...pod.status, phase, conditions: [condition] };
    this.#cluster.server.updateStatus('pods', { ...pod, status });
  }
}
