import type { Affinity, Pod, Stored } from 'course/kit';
import type { DaemonNode, DaemonPod, PodPlan } from '#exercise/controllers/daemonset';
import { filterNodeAffinity } from '#reference/scheduler/node-affinity';
import { node, pod } from './objects.ts';

/** The functions under test. */
export interface Solution {
  planPods(nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): PodPlan;
  pinToNode(affinity: Affinity | undefined, node: string): Affinity;
  podsToReplace(pods: readonly DaemonPod[], maxUnavailable: number): Stored<Pod>[];
}

/**
 * A simulated cluster with one DaemonSet. The test decides when the controller, the scheduler and
 * the kubelets run.
 */
export class World {
  readonly #solution: Solution;
  readonly #nodes = new Map<string, DaemonNode>();
  #pods: Stored<Pod>[] = [];
  #createdCount = 0;
  /** The image in the DaemonSet's Pod template. */
  image = 'v1';
  /** Decides whether Pods that run an image become ready. */
  isHealthyImage = (_image: string): boolean => true;

  constructor(solution: Solution, ...nodes: string[]) {
    this.#solution = solution;
    this.setNodes(...nodes.map((name) => node(name)));
  }

  /** Adds nodes, or replaces existing nodes with the same names. */
  setNodes(...nodes: DaemonNode[]): void {
    for (const daemonNode of nodes) this.#nodes.set(daemonNode.name, daemonNode);
  }

  removeNode(name: string): void {
    this.#nodes.delete(name);
  }

  /** Runs one sync of the DaemonSet controller. */
  sync(maxUnavailable = 1): void {
    const { missing, surplus } = this.#solution.planPods([...this.#nodes.values()], this.#pods);
    for (const name of [...missing].sort()) this.#create(this.#solution.pinToNode(undefined, name));
    this.#delete(surplus);
    this.#delete(this.#solution.podsToReplace(this.#pods.map(this.#toDaemonPod), maxUnavailable));
  }

  #create(affinity: Affinity): void {
    this.#createdCount += 1;
    const { metadata } = pod(`p${this.#createdCount}`);
    const spec = { containers: [{ name: 'agent', image: this.image }], affinity };
    this.#pods = [...this.#pods, { metadata, spec, status: { phase: 'Pending' } }];
  }

  #delete(pods: readonly Pod[]): void {
    const names = pods.map(({ metadata }) => metadata?.name);
    this.#pods = this.#pods.map((storedPod) =>
      names.includes(storedPod.metadata.name)
        ? {
            ...storedPod,
            metadata: { ...storedPod.metadata, deletionTimestamp: '2025-01-01T09:00:00Z' },
          }
        : storedPod,
    );
  }

  readonly #toDaemonPod = (storedPod: Stored<Pod>): DaemonPod => {
    const isTerminating = storedPod.metadata.deletionTimestamp !== undefined;
    const isOld = !isTerminating && imageOf(storedPod) !== this.image;
    return { pod: storedPod, isOld, isAvailable: !isTerminating && isReady(storedPod) };
  };

  /** Binds each unscheduled Pod to the first node that its affinity allows. */
  schedule(): void {
    this.#pods = this.#pods.map((storedPod) => {
      const names = [...this.#nodes.keys()];
      const fits = (name: string) =>
        filterNodeAffinity(storedPod, { metadata: { name } }).code === 'Success';
      const nodeName = storedPod.spec!.nodeName ?? names.find(fits);
      return { ...storedPod, spec: { ...storedPod.spec!, ...(nodeName && { nodeName }) } };
    });
  }

  /** Removes terminating Pods and starts the scheduled ones. */
  runKubelets(): void {
    this.#pods = this.#pods
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .map((storedPod) => {
        const status = this.isHealthyImage(imageOf(storedPod)) ? 'True' : 'False';
        const conditions = [{ type: 'Ready', status }];
        return storedPod.spec?.nodeName
          ? { ...storedPod, status: { phase: 'Running', conditions } }
          : storedPod;
      });
  }

  /** Runs the controller, the scheduler and the kubelets once each. */
  runRound(maxUnavailable?: number): void {
    this.sync(maxUnavailable);
    this.schedule();
    this.runKubelets();
  }

  /** Describes the Pods, sorted by node: `n1 has v1`, `n2 has v2 (not ready)`. */
  get pods(): string[] {
    return this.#pods
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .map((storedPod) => {
        const suffix = isReady(storedPod) ? '' : ' (not ready)';
        return `${storedPod.spec?.nodeName ?? 'no node'} has ${imageOf(storedPod)}${suffix}`;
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
