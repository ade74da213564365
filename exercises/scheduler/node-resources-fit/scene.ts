import type { Container, NodeInfo, Pod, PodSpec, Status } from 'course/kit';
import {
  type Call,
  type ClusterPicture,
  describeCluster,
  listPods,
  type Mismatch,
  mapPods,
  pluralize,
  type Scene,
  type Stage,
  webSpec,
} from '#scene';

const partLabel = 'your filter';
const stepOneAdvice = 'See step 1, "Insufficient resources"';
const earlierPodsOk = 'All earlier Pods were placed correctly.';

/** A Pod that the scene creates. All CPU amounts in this file are in millicores. */
interface ScenePod {
  readonly name: string;
  /** Its total CPU request, however the learner's code counts it. */
  readonly cpu: number;
  readonly spec?: Partial<PodSpec>;
  /** The advice to show if the Pod overcommits a node. */
  readonly advice?: string;
}

/**
 * Demonstrates the learner's resource filter and scoring. It spreads Pods over the nodes, fills the
 * nodes until a Pod has to wait, then creates Pods that request more than their first container
 * does. NodeTracker checks each placement, and the first wrong one ends the scene.
 */
export const scene: Scene = {
  listens: { 'scheduler/node-resources-fit': ['filterResources', 'scoreLeastAllocated'] },
  async play(stage) {
    const nodes = await NodeTracker.measure(stage);
    if (nodes.maxFreeCpu < 1000)
      return {
        expected: 'a node with 1 free CPU',
        actual: 'there are none. Delete some of your Pods',
      };
    // The lowest priority keeps the scene's Pods from preempting the learner's.
    const metadata = { name: stage.namespace, labels: stage.labels };
    await stage.cluster.create('priorityclasses', { metadata, value: -(2 ** 31) });
    for (const act of [spreadPods, fillNodes, waitForRoom, addHiddenRequests]) {
      const mismatch = await act(stage, nodes);
      if (mismatch) return mismatch;
    }
    return 'The scheduler now calls your code for every new Pod in your cluster.';
  },
};

async function spreadPods(stage: Stage, nodes: NodeTracker): Promise<Mismatch | undefined> {
  const [cpu, count] = [roundCpu(nodes.maxFreeCpu / 4), Math.min(3, nodes.freeCpuByNode.length)];
  const overrides = JSON.stringify({ spec: { containers: [container('web', cpu)] } });
  await stage.step(
    `The scene creates ${pluralize(count, 'Pod')}, each requesting ${formatCpus(cpu)}.`,
    `kubectl run web-1 --image=web --overrides='${overrides}'`,
  );
  for (let number = 1; number <= count; number++) {
    const name = `web-${number}`;
    await nodes.create({ name, cpu });
    if (number === 2) await showScores(stage, nodes, name);
    const mismatch = await nodes.checkPlacement({ name, cpu }, number === 1);
    if (mismatch) return mismatch;
    const node = nodes.findNodeOf(name);
    if (nodes.isPristine && node && node.pods.length > 1)
      return {
        expected: `${name} on an empty node`,
        actual: `it went to ${node.name}, which had less room. See step 4, "Score"`,
      };
  }
  return undefined;
}

async function showScores(stage: Stage, nodes: NodeTracker, name: string): Promise<void> {
  await stage.watch(
    () => nodes.isDecided(name),
    ({ name: functionName, args: [pod, infos], result }: Call<[Pod, NodeInfo[]], number[]>) => {
      if (functionName !== 'scoreLeastAllocated' || pod.metadata?.name !== name) return undefined;
      return {
        asked: `scoreLeastAllocated(${name}, nodes)`,
        answered: infos.map(({ node }, at) => `${node.metadata?.name}: ${result?.[at]}`).join(', '),
        meaning: 'The scheduler picks a node with the highest score.',
      };
    },
  );
}

async function fillNodes(stage: Stage, nodes: NodeTracker): Promise<Mismatch | undefined> {
  await stage.step('The next Pods request exactly the CPU that is left.', 'kubectl describe nodes');
  for (const [at, { free }] of nodes.freeCpuByNode.filter(({ free }) => free > 0).entries()) {
    const scenePod = { name: `big-${at + 1}`, cpu: free };
    await nodes.create(scenePod);
    const mismatch = await nodes.checkPlacement(scenePod, at === 0);
    if (mismatch) return mismatch;
  }
  return undefined;
}

async function waitForRoom(stage: Stage, nodes: NodeTracker): Promise<Mismatch | undefined> {
  const toDelete = nodes.findNodeOf('big-1')?.pods.map(({ name }) => name) ?? [];
  const late = { name: 'late', cpu: roundCpu(nodes.cpuOf(toDelete) / 2) };
  await stage.step(
    `The nodes are full. The Pod "late" requests ${formatCpus(late.cpu)}.`,
    'kubectl describe pod late',
  );
  await nodes.create(late);
  const mismatch = await nodes.checkPlacement(late);
  if (mismatch || toDelete.length === 0) return mismatch;
  await stage.step(
    `The scene deletes ${toDelete.join(' and ')} to make room.`,
    `kubectl delete pod ${toDelete.join(' ')}`,
  );
  for (const name of toDelete) await stage.cluster.delete('pods', name);
  await stage.watch(
    (picture) =>
      picture.waiting.length === 0 &&
      listPods(picture).every(({ name }) => !toDelete.includes(name)),
  );
  return nodes.checkPlacement(late);
}

/** Creates Pods whose first container fits on a node but whose total request doesn't. */
async function addHiddenRequests(stage: Stage, nodes: NodeTracker): Promise<Mismatch | undefined> {
  stage.narrate('Every Pod so far is in the right place. The next ones are trickier to add up.');
  const [mainCpu, extraCpu] = [roundCpu(nodes.maxFreeCpu / 2), roundCpu(nodes.maxFreeCpu)];
  const [web, helper] = [container('web', mainCpu), container('helper', extraCpu)];
  await stage.cluster.create('runtimeclasses', {
    metadata: { name: stage.namespace, labels: stage.labels },
    handler: 'vm',
    overhead: { podFixed: { cpu: `${extraCpu}m` } },
  });
  const stepThreeAdvice = 'Next up is step 3, "Init containers and overhead"';
  const scenePods: [name: string, has: string, next: string, Partial<PodSpec>][] = [
    [
      'pair',
      'a second one',
      'Next up is step 2, "What a Pod requests"',
      { containers: [web, helper] },
    ],
    [
      'mesh',
      'a sidecar',
      stepThreeAdvice,
      { initContainers: [{ ...helper, restartPolicy: 'Always' }] },
    ],
    ['vm', 'overhead', stepThreeAdvice, { runtimeClassName: stage.namespace }],
  ];
  for (const [name, extra, next, spec] of scenePods) {
    await stage.step(
      `The Pod "${name}" has a container that needs ${formatCpus(mainCpu)}, plus ${extra} that needs ${formatCpus(extraCpu)}.`,
      'kubectl get pods -o wide',
    );
    const advice = `${earlierPodsOk} ${next}`;
    const scenePod = {
      name,
      cpu: mainCpu + extraCpu,
      advice,
      spec: { containers: [web], ...spec },
    };
    await nodes.create(scenePod);
    const mismatch = await nodes.checkPlacement(scenePod);
    if (mismatch) return mismatch;
  }
  return undefined;
}

/** Tracks the nodes' actual load, independently of what the learner's code computes. */
class NodeTracker {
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
          ...(pods.length > 0 && { note: `+ ${pods.length} of yours` }),
          load: load && { ...load, used: Math.round(load.used * 1000 + added) / 1000 },
        };
      });
      const waiting = picture.waiting.map((pod) => ({
        ...pod,
        note: formatCpus(this.cpuOf([pod.name])),
      }));
      this.#picture = { parts: [{ name: partLabel, mine: true }], nodes, waiting };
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
    const { name, cpu, advice = stepOneAdvice } = scenePod;
    const isDecided = () => this.isDecided(name);
    if (shouldShow) await this.#stage.until(`a decision about ${name}`, isDecided);
    else await this.#stage.watch(isDecided);
    const nodeName = (await this.#find(name))?.spec?.nodeName;
    if (shouldShow) await this.#showFilterCall(scenePod, nodeName);
    const { used = 0, capacity = 0 } = this.findNodeOf(name)?.load ?? {};
    if (used > capacity)
      return {
        expected: `the Pod ${name} to wait`,
        actual: `it overfills ${nodeName}: ${used} of ${capacity} CPUs. ${advice}`,
      };
    if (nodeName || !this.isPristine || this.maxFreeCpu < cpu) return undefined;
    return {
      expected: `the Pod ${name} on a node`,
      actual: `it's still waiting. It requests ${formatCpus(cpu)}, and ${this.freeCpuByNode[0]!.name} has ${formatCpus(this.maxFreeCpu)} free. ${stepOneAdvice}`,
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
          ? `${name} goes to ${nodeName}.`
          : `No node can take ${name}, so it stays Pending.`,
        arrow: {
          from: partLabel,
          to: nodeName ?? name,
          label: nodeName ? `${name} fits` : 'no room',
        },
      };
    });
  }

  async #find(name: string): Promise<Pod | undefined> {
    return (await this.#stage.cluster.list('pods')).find(({ metadata }) => metadata.name === name);
  }
}

function container(name: string, cpu: number): Container {
  return { name, image: 'web', resources: { requests: { cpu: `${cpu}m` } } };
}

/** Rounds down to a tenth of a CPU, with a minimum of one tenth. */
function roundCpu(cpu: number): number {
  return Math.max(100, Math.floor(cpu / 100) * 100);
}

function formatCpus(cpu: number): string {
  return pluralize(cpu / 1000, 'CPU');
}
