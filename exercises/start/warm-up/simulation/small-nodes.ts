import type { Node, Pod, Stored } from 'course/kit';
import type { NodeLoad } from '#exercise/start/warm-up';
import { getReadyStatus, SmallCluster } from '#small-cluster';

/** Three nodes and their Pods, as the apiserver of a small cluster stores them. A Pod runs while its node is ready. */
export class SmallNodes {
  readonly #server = new SmallCluster().server;
  #made = 0;

  constructor() {
    for (const name of ['node-1', 'node-2', 'node-3'])
      this.#server.place('nodes', { metadata: { name }, status: statusOf(name !== 'node-3') });
  }

  /** The nodes as `chooseNode` gets them, in the order of their names. */
  get nodes(): NodeLoad[] {
    const pods = this.#pods;
    return this.#server.list('nodes').items.map((node) => {
      const { name } = node.metadata;
      const own = pods.filter(({ spec }) => spec?.nodeName === name);
      return { name, pods: own.length, ready: getReadyStatus(node) === 'True' };
    });
  }

  get podCount(): number {
    return this.#pods.length;
  }

  /** Names of the Pods that have no node yet, the oldest first. */
  get waiting(): string[] {
    return this.#pods.filter(({ spec }) => !spec?.nodeName).map(({ metadata }) => metadata.name);
  }

  /** Names of the Pods on these nodes, the oldest first. */
  podsOn(nodes: readonly NodeLoad[]): string[] {
    const names = nodes.map(({ name }) => name);
    const own = this.#pods.filter(({ spec }) => names.includes(spec?.nodeName ?? ''));
    return own.map(({ metadata }) => metadata.name);
  }

  addPods(count: number): void {
    for (let i = 0; i < count; i++)
      this.#server.create('pods', { metadata: { name: `pod-${++this.#made}` } });
  }

  removePods(names: readonly string[]): void {
    for (const name of names)
      this.#server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
  }

  bind(pod: string, node: string): void {
    this.#server.bind('default', pod, node);
  }

  setReady(name: string, ready: boolean): void {
    const node = this.#server.get('nodes', '', name);
    this.#server.updateStatus('nodes', { ...node, status: statusOf(ready) });
  }

  get #pods(): Stored<Pod>[] {
    return this.#server.list('pods').items;
  }
}

function statusOf(ready: boolean): NonNullable<Node['status']> {
  return { conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] };
}
