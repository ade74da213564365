import type { Container, NodeInfo, Pod, PodSpec, Status } from 'course/kit';
import {
  type Call,
  type ClusterPicture,
  describeCluster,
  learnerPart,
  listPods,
  type Mismatch,
  mapPods,
  msg,
  plural,
  type Stage,
  t,
  webSpec,
} from '#scene';
import { type Advice, seeStep } from './advice.ts';

const partLabel = msg('scene::your filter');

/** A Pod that the scene creates. All CPU amounts in this file are in millicores. */
interface ScenePod {
  readonly name: string;
  /** Its total CPU request, however the learner's code counts it. */
  readonly cpu: number;
  readonly spec?: Partial<PodSpec>;
  /** The advice to show if the Pod overcommits a node. */
  readonly advice?: Advice;
}

/** Tracks the nodes' actual load, independently of what the learner's code computes. */
export class NodeTracker {
  /**
   * Whether the learner's code alone determines placement: there are no other Pods, and every node
   * is schedulable.
   */
  readonly isPristine: boolean;
  readonly #stage: Stage;
  readonly #schedulable: readonly string[];
  readonly #requests = new Map<string, number>();
  #picture: ClusterPicture;

  static async measure(stage: Stage): Promise<NodeTracker> {
    const podList = await stage.cluster.request<{ items: Pod[] }>({
      method: 'GET',
      url: '/api/v1/pods',
    });
    const nodes = await stage.cluster.list('nodes');
    const schedulable = nodes.filter(({ spec }) => !spec?.taints?.length && !spec?.unschedulable);
    const before = describeCluster(nodes, podList!.items, { showsCpu: true });
    return new NodeTracker(
      stage,
      before,
      schedulable.map(({ metadata }) => metadata.name),
    );
  }

  private constructor(stage: Stage, before: ClusterPicture, schedulable: readonly string[]) {
    this.isPristine = listPods(before).length === 0 && schedulable.length === before.nodes.length;
    this.#stage = stage;
    this.#schedulable = schedulable;
    this.#picture = before;
    stage.draw((picture) => {
      const nodes = picture.nodes.map((node) => {
        const { load, pods = [] } = before.nodes.find(({ name }) => name === node.name) ?? {};
        const added = this.cpuOf(node.pods.map(({ name }) => name));
        return {
          ...node,
          ...(pods.length > 0 && { note: t('+ {count} of yours', { count: pods.length }) }),
          load: load && { ...load, used: Math.round(load.used * 1000 + added) / 1000 },
        };
      });
      const waiting = picture.waiting.map((pod) => ({
        ...pod,
        note: formatCpus(this.cpuOf([pod.name])),
      }));
      this.#picture = {
        parts: [learnerPart(partLabel)],
        nodes,
        waiting,
      };
      return mapPods(this.#picture, (pod) => ({ ...pod, mine: true }));
    });
  }

  /** The free CPU of each schedulable node as of the last picture, largest first. */
  get freeCpuByNode(): { name: string; free: number }[] {
    const entries = this.#picture.nodes.flatMap(({ name, load }) =>
      load && this.#schedulable.includes(name)
        ? { name, free: Math.round((load.capacity - load.used) * 1000) }
        : [],
    );
    return entries.sort((a, b) => b.free - a.free);
  }

  get maxFreeCpu(): number {
    return this.freeCpuByNode[0]?.free ?? 0;
  }

  cpuOf(pods: readonly string[]): number {
    return pods.reduce((sum, name) => sum + (this.#requests.get(name) ?? 0), 0);
  }

  findNodeOf(pod: string): ClusterPicture['nodes'][number] | undefined {
    return this.#picture.nodes.find(({ pods }) => pods.some(({ name }) => name === pod));
  }

  create({ name, cpu, spec }: ScenePod): Promise<void> {
    const { cluster, namespace: priorityClassName } = this.#stage;
    this.#requests.set(name, cpu);
    const fullSpec = { ...webSpec(container('web', cpu)), priorityClassName, ...spec };
    return cluster.create('pods', { metadata: { name }, spec: fullSpec });
  }

  /** Reports whether the scheduler has either bound the Pod or rejected it. */
  async isDecided(name: string): Promise<boolean> {
    const pod = await this.#find(name);
    return Boolean(pod?.spec?.nodeName || pod?.status?.conditions?.length);
  }

  /** Shows where the Pod goes, and returns a mismatch if that's wrong. */
  async checkPlacement(scenePod: ScenePod, shouldShow = true): Promise<Mismatch | undefined> {
    const { name, cpu, advice = seeStep(1) } = scenePod;
    const isDecided = () => this.isDecided(name);
    if (shouldShow) await this.#stage.until(t('a decision about {name}', { name }), isDecided);
    else await this.#stage.watch(isDecided);
    const nodeName = (await this.#find(name))?.spec?.nodeName;
    if (shouldShow) await this.#showFilterCall(scenePod, nodeName);
    const { used = 0, capacity = 0 } = this.findNodeOf(name)?.load ?? {};
    if (used > capacity)
      return {
        expected: t('the Pod {name} to wait', { name }),
        actual: t('it overfills {node}: {used} of {capacity} CPUs', {
          node: String(nodeName),
          used,
          capacity,
        }),
        ...advice,
      };
    if (nodeName || !this.isPristine || this.maxFreeCpu < cpu) return undefined;
    return {
      expected: t('the Pod {name} on a node', { name }),
      actual: t("it's still waiting. It requests {requested}, and {node} has {free} free", {
        requested: formatCpus(cpu),
        node: this.freeCpuByNode[0]!.name,
        free: formatCpus(this.maxFreeCpu),
      }),
      ...seeStep(1),
    };
  }

  async #showFilterCall({ name, cpu }: ScenePod, nodeName: string | undefined): Promise<void> {
    const filteredNode = nodeName ?? this.freeCpuByNode[0]!.name;
    await this.#stage.show('filterResources', ({ args, result }: Call<[Pod, NodeInfo], Status>) => {
      const isMatch =
        args[0].metadata?.name === name && args[1].node.metadata?.name === filteredNode;
      const fits = result.code === 'Success';
      if (!isMatch || (nodeName && !fits)) return undefined;
      return {
        asked: `filterResources(${name}: ${formatCpus(cpu)}, ${filteredNode})`,
        answered: fits ? 'Success' : `${result.code}: ${result.reasons?.map(String).join(', ')}`,
        meaning: nodeName
          ? t('{name} goes to {node}.', { name, node: nodeName })
          : t('No node can take {name}, so it stays Pending.', { name }),
        arrow: {
          from: t(partLabel),
          to: nodeName ?? name,
          label: nodeName ? t('{name} fits', { name }) : t('scene::no room'),
        },
      };
    });
  }

  async #find(name: string): Promise<Pod | undefined> {
    return (await this.#stage.cluster.list('pods')).find(({ metadata }) => metadata.name === name);
  }
}

export function container(name: string, cpu: number): Container {
  return { name, image: 'web', resources: { requests: { cpu: `${cpu}m` } } };
}

export function formatCpus(cpu: number): string {
  return plural('{count} CPU', '{count} CPUs', cpu / 1000);
}
