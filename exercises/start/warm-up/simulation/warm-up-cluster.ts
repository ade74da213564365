import type { Node, Pod, Stored } from 'course/kit';
import type { NodeLoad } from '#exercise/start/warm-up';
import { getReadyStatus, SmallCluster } from '#small-cluster';

/**
 * Three nodes and their Pods, stored in an in-memory apiserver. A Pod counts as running while its
 * node is ready.
 */
export class WarmUpCluster {
  readonly #server = new SmallCluster().server;
  #createdCount = 0;

  constructor() {
    for (const name of ['node-1', 'node-2', 'node-3'])
      this.#server.place('nodes', { metadata: { name }, status: nodeStatus(name !== 'node-3') });
  }

  /** The nodes as `chooseNode` receives them, ordered by name. */
  get nodes(): NodeLoad[] {
    const pods = this.#pods;
    return this.#server.list('nodes').items.map((node) => {
      const { name } = node.metadata;
      const nodePods = pods.filter(({ spec }) => spec?.nodeName === name);
      return { name, pods: nodePods.length, ready: getReadyStatus(node) === 'True' };
    });
  }

  get podCount(): number {
    return this.#pods.length;
  }

  /** The names of the Pods that have no node yet, oldest first. */
  get waiting(): string[] {
    return this.#pods.filter(({ spec }) => !spec?.nodeName).map(({ metadata }) => metadata.name);
  }

  /** Returns the names of the Pods on these nodes, oldest first. */
  podsOn(nodes: readonly NodeLoad[]): string[] {
    const names = nodes.map(({ name }) => name);
    const nodePods = this.#pods.filter(({ spec }) => names.includes(spec?.nodeName ?? ''));
    return nodePods.map(({ metadata }) => metadata.name);
  }

  addPods(count: number): void {
    for (let i = 0; i < count; i++)
      this.#server.create('pods', { metadata: { name: `pod-${++this.#createdCount}` } });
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
    this.#server.updateStatus('nodes', { ...node, status: nodeStatus(ready) });
  }

  get #pods(): Stored<Pod>[] {
    return this.#server.list('pods').items;
  }
}

function nodeStatus(ready: boolean): NonNullable<Node['status']> {
  return { conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] };
}
