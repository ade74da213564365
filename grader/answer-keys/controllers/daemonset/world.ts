import type { Affinity, Pod, Stored } from 'course/kit';
import type { DaemonNode, DaemonPod, PodPlan } from '#exercise/controllers/daemonset';
import { filterNodeAffinity } from '#reference/scheduler/node-affinity';
import { node, pod } from './objects.ts';

/** What the exercise's file exports. */
export interface Part {
  planPods(nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): PodPlan;
  pinToNode(affinity: Affinity | undefined, node: string): Affinity;
  podsToReplace(pods: readonly DaemonPod[], maxUnavailable: number): Stored<Pod>[];
}

/** A small cluster with one DaemonSet. A test says when its controller, the scheduler and the kubelets have their turns. */
export class World {
  readonly #part: Part;
  readonly #nodes = new Map<string, DaemonNode>();
  #pods: Stored<Pod>[] = [];
  #created = 0;
  /** The image of the template. */
  image = 'v1';
  /** Whether the programs of this image get ready. */
  isGood = (_image: string): boolean => true;

  constructor(part: Part, ...nodes: string[]) {
    this.#part = part;
    this.setNodes(...nodes.map((name) => node(name)));
  }

  /** Nodes join, or change. */
  setNodes(...nodes: DaemonNode[]): void {
    for (const each of nodes) this.#nodes.set(each.name, each);
  }

  /** A node is taken out of the cluster. */
  removeNode(name: string): void {
    this.#nodes.delete(name);
  }

  /** One sync of the DaemonSet's controller. */
  sync(maxUnavailable = 1): void {
    const { missing, surplus } = this.#part.planPods([...this.#nodes.values()], this.#pods);
    for (const name of [...missing].sort()) this.#create(this.#part.pinToNode(undefined, name));
    this.#delete(surplus);
    this.#delete(this.#part.podsToReplace(this.#pods.map(this.#view), maxUnavailable));
  }

  #create(affinity: Affinity): void {
    this.#created += 1;
    const { metadata } = pod(`p${this.#created}`);
    const spec = { containers: [{ name: 'agent', image: this.image }], affinity };
    this.#pods = [...this.#pods, { metadata, spec, status: { phase: 'Pending' } }];
  }

  #delete(pods: readonly Pod[]): void {
    const names = pods.map(({ metadata }) => metadata?.name);
    this.#pods = this.#pods.map((each) =>
      names.includes(each.metadata.name)
        ? { ...each, metadata: { ...each.metadata, deletionTimestamp: '2025-01-01T09:00:00Z' } }
        : each,
    );
  }

  readonly #view = (each: Stored<Pod>): DaemonPod => {
    const isLeaving = each.metadata.deletionTimestamp !== undefined;
    const isOld = !isLeaving && imageOf(each) !== this.image;
    return { pod: each, isOld, isAvailable: !isLeaving && isReady(each) };
  };

  /** The scheduler places each Pod on the first node that its affinity allows. */
  schedule(): void {
    this.#pods = this.#pods.map((each) => {
      const names = [...this.#nodes.keys()];
      const fits = (name: string) =>
        filterNodeAffinity(each, { metadata: { name } }).code === 'Success';
      const nodeName = each.spec!.nodeName ?? names.find(fits);
      return { ...each, spec: { ...each.spec!, ...(nodeName && { nodeName }) } };
    });
  }

  /** The kubelets end what is being deleted, and start the rest. */
  runKubelets(): void {
    this.#pods = this.#pods
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .map((each) => {
        const status = this.isGood(imageOf(each)) ? 'True' : 'False';
        const conditions = [{ type: 'Ready', status }];
        return each.spec?.nodeName ? { ...each, status: { phase: 'Running', conditions } } : each;
      });
  }

  /** All of them have a turn. */
  pass(maxUnavailable?: number): void {
    this.sync(maxUnavailable);
    this.schedule();
    this.runKubelets();
  }

  /** The Pods by their nodes: `n1 has v1`, `n2 has v2 (not ready)`. */
  get pods(): string[] {
    return this.#pods
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .map((each) => {
        const news = isReady(each) ? '' : ' (not ready)';
        return `${each.spec?.nodeName ?? 'no node'} has ${imageOf(each)}${news}`;
      })
      .sort();
  }
}

function imageOf({ spec }: Pod): string {
  return spec?.containers[0]?.image ?? '';
}

function isReady({ status }: Pod): boolean {
  return status?.conditions?.[0]?.status === 'True';
}
