import type { Container, NodeInfo, Pod, PodSpec, Status } from 'course/kit';
import {
  type Call,
  type ClusterPicture,
  countNoun,
  describeCluster,
  listPods,
  type Mismatch,
  mapPods,
  type Scene,
  type Stage,
  webSpec,
} from '#scene';

const you = 'your filter';
const fitting = 'See step 1, "Insufficient resources"';
const soFar = 'All earlier Pods were placed correctly.';

/** A Pod of the scene. All amounts are thousandths of a CPU. */
interface Guest {
  readonly name: string;
  /** What it really requests. */
  readonly cpu: number;
  readonly spec?: Partial<PodSpec>;
  /** What to do if it overfills a node. */
  readonly advice?: string;
}

/** Nodes fill up until a Pod must wait. Then come Pods that request more than their first container says. */
export const scene: Scene = {
  listens: { 'scheduler/node-resources-fit': ['filterResources', 'scoreLeastAllocated'] },
  async play(stage) {
    const nodes = await Nodes.measure(stage);
    if (nodes.mostRoom < 1000)
      return { wanted: 'a node with 1 free CPU', came: 'there are none. Delete some of your Pods' };
    // With the lowest priority, the scene's Pods never evict those of the learner.
    const metadata = { name: stage.namespace, labels: stage.labels };
    await stage.cluster.create('priorityclasses', { metadata, value: -(2 ** 31) });
    for (const act of [spread, fill, wait, hideRequests]) {
      const mismatch = await act(stage, nodes);
      if (mismatch) return mismatch;
    }
    return 'The scheduler now calls your code for every new Pod in your cluster.';
  },
};

async function spread(stage: Stage, nodes: Nodes): Promise<Mismatch | undefined> {
  const [cpu, count] = [round(nodes.mostRoom / 4), Math.min(3, nodes.rooms.length)];
  const overrides = JSON.stringify({ spec: { containers: [container('web', cpu)] } });
  await stage.step(
    `The scene creates ${countNoun(count, 'Pod')}, each requesting ${cpus(cpu)}.`,
    `kubectl run web-1 --image=web --overrides='${overrides}'`,
  );
  for (let number = 1; number <= count; number++) {
    const name = `web-${number}`;
    await nodes.create({ name, cpu });
    if (number === 2) await showScores(stage, nodes, name);
    const mismatch = await nodes.judge({ name, cpu }, number === 1);
    if (mismatch) return mismatch;
    const home = nodes.homeOf(name);
    if (nodes.isPlain && home && home.pods.length > 1)
      return {
        wanted: `${name} on an empty node`,
        came: `it went to ${home.name}, which had less room. See step 4, "Score"`,
      };
  }
  return undefined;
}

async function showScores(stage: Stage, nodes: Nodes, name: string): Promise<void> {
  await stage.watch(
    () => nodes.isDecided(name),
    ({ name: called, args: [pod, infos], result }: Call<[Pod, NodeInfo[]], number[]>) => {
      if (called !== 'scoreLeastAllocated' || pod.metadata?.name !== name) return undefined;
      return {
        asked: `scoreLeastAllocated(${name}, nodes)`,
        answered: infos.map(({ node }, at) => `${node.metadata?.name}: ${result?.[at]}`).join(', '),
        meaning: 'The scheduler picks a node with the highest score.',
      };
    },
  );
}

async function fill(stage: Stage, nodes: Nodes): Promise<Mismatch | undefined> {
  await stage.step('The next Pods request exactly the CPU that is left.', 'kubectl describe nodes');
  for (const [at, { free }] of nodes.rooms.filter(({ free }) => free > 0).entries()) {
    const guest = { name: `big-${at + 1}`, cpu: free };
    await nodes.create(guest);
    const mismatch = await nodes.judge(guest, at === 0);
    if (mismatch) return mismatch;
  }
  return undefined;
}

async function wait(stage: Stage, nodes: Nodes): Promise<Mismatch | undefined> {
  const leaving = nodes.homeOf('big-1')?.pods.map(({ name }) => name) ?? [];
  const late = { name: 'late', cpu: round(nodes.cpuOf(leaving) / 2) };
  await stage.step(
    `The nodes are full. The Pod "late" requests ${cpus(late.cpu)}.`,
    'kubectl describe pod late',
  );
  await nodes.create(late);
  const mismatch = await nodes.judge(late);
  if (mismatch || leaving.length === 0) return mismatch;
  await stage.step(
    `The scene deletes ${leaving.join(' and ')} to make room.`,
    `kubectl delete pod ${leaving.join(' ')}`,
  );
  for (const name of leaving) await stage.cluster.delete('pods', name);
  await stage.watch(
    (plain) =>
      plain.waiting.length === 0 && listPods(plain).every(({ name }) => !leaving.includes(name)),
  );
  return nodes.judge(late);
}

/** The first container of each of these Pods fits, and the whole Pod does not. */
async function hideRequests(stage: Stage, nodes: Nodes): Promise<Mismatch | undefined> {
  stage.seen('Every Pod so far is in the right place. The next ones are trickier to add up.');
  const [first, more] = [round(nodes.mostRoom / 2), round(nodes.mostRoom)];
  const [web, helper] = [container('web', first), container('helper', more)];
  await stage.cluster.create('runtimeclasses', {
    metadata: { name: stage.namespace, labels: stage.labels },
    handler: 'vm',
    overhead: { podFixed: { cpu: `${more}m` } },
  });
  const third = 'Next up is step 3, "Init containers and overhead"';
  const guests: [name: string, has: string, next: string, Partial<PodSpec>][] = [
    [
      'pair',
      'a second one',
      'Next up is step 2, "What a Pod requests"',
      { containers: [web, helper] },
    ],
    ['mesh', 'a sidecar', third, { initContainers: [{ ...helper, restartPolicy: 'Always' }] }],
    ['vm', 'overhead', third, { runtimeClassName: stage.namespace }],
  ];
  for (const [name, has, next, spec] of guests) {
    await stage.step(
      `The Pod "${name}" has a container that needs ${cpus(first)}, plus ${has} that needs ${cpus(more)}.`,
      'kubectl get pods -o wide',
    );
    const advice = `${soFar} ${next}`;
    const guest = { name, cpu: first + more, advice, spec: { containers: [web], ...spec } };
    await nodes.create(guest);
    const mismatch = await nodes.judge(guest);
    if (mismatch) return mismatch;
  }
  return undefined;
}

/** The nodes with their true load, whatever the learner's file counts. */
class Nodes {
  /** Only the file decides: there are no other Pods, and each node takes Pods. */
  readonly isPlain: boolean;
  readonly #stage: Stage;
  readonly #open: readonly string[];
  readonly #requests = new Map<string, number>();
  #now: ClusterPicture;

  static async measure(stage: Stage): Promise<Nodes> {
    const all = await stage.cluster.request<{ items: Pod[] }>({
      method: 'GET',
      url: '/api/v1/pods',
    });
    const nodes = await stage.cluster.list('nodes');
    const open = nodes.filter(({ spec }) => !spec?.taints?.length && !spec?.unschedulable);
    const before = describeCluster(nodes, all!.items, { showsCpu: true });
    return new Nodes(
      stage,
      before,
      open.map(({ metadata }) => metadata.name),
    );
  }

  private constructor(stage: Stage, before: ClusterPicture, open: readonly string[]) {
    this.isPlain = listPods(before).length === 0 && open.length === before.nodes.length;
    this.#stage = stage;
    this.#open = open;
    this.#now = before;
    stage.draw((plain) => {
      const nodes = plain.nodes.map((node) => {
        const { load, pods = [] } = before.nodes.find(({ name }) => name === node.name) ?? {};
        const added = this.cpuOf(node.pods.map(({ name }) => name));
        return {
          ...node,
          ...(pods.length > 0 && { note: `+ ${pods.length} of yours` }),
          load: load && { ...load, used: Math.round(load.used * 1000 + added) / 1000 },
        };
      });
      const waiting = plain.waiting.map((pod) => ({ ...pod, note: cpus(this.cpuOf([pod.name])) }));
      this.#now = { parts: [{ name: you, mine: true }], nodes, waiting };
      return mapPods(this.#now, (pod) => ({ ...pod, mine: true }));
    });
  }

  /** Of the nodes that take Pods, as in the last picture. The largest comes first. */
  get rooms(): { name: string; free: number }[] {
    const rooms = this.#now.nodes.flatMap(({ name, load }) =>
      load && this.#open.includes(name)
        ? { name, free: Math.round((load.capacity - load.used) * 1000) }
        : [],
    );
    return rooms.sort((a, b) => b.free - a.free);
  }

  get mostRoom(): number {
    return this.rooms[0]?.free ?? 0;
  }

  cpuOf(pods: readonly string[]): number {
    return pods.reduce((sum, name) => sum + (this.#requests.get(name) ?? 0), 0);
  }

  homeOf(pod: string): ClusterPicture['nodes'][number] | undefined {
    return this.#now.nodes.find(({ pods }) => pods.some(({ name }) => name === pod));
  }

  create({ name, cpu, spec }: Guest): Promise<void> {
    const { cluster, namespace: priorityClassName } = this.#stage;
    this.#requests.set(name, cpu);
    const whole = { ...webSpec(container('web', cpu)), priorityClassName, ...spec };
    return cluster.create('pods', { metadata: { name }, spec: whole });
  }

  /** Has the scheduler given the Pod a node, or refused it? */
  async isDecided(name: string): Promise<boolean> {
    const pod = await this.#find(name);
    return Boolean(pod?.spec?.nodeName || pod?.status?.conditions?.length);
  }

  /** Shows where the Pod goes, and gives what is wrong with that. */
  async judge(guest: Guest, isTold = true): Promise<Mismatch | undefined> {
    const { name, cpu, advice = fitting } = guest;
    const isDecided = () => this.isDecided(name);
    if (isTold) await this.#stage.until(`a decision about ${name}`, isDecided);
    else await this.#stage.watch(isDecided);
    const place = (await this.#find(name))?.spec?.nodeName;
    if (isTold) await this.#showVerdict(guest, place);
    const { used = 0, capacity = 0 } = this.homeOf(name)?.load ?? {};
    if (used > capacity)
      return {
        wanted: `the Pod ${name} to wait`,
        came: `it overfills ${place}: ${used} of ${capacity} CPUs. ${advice}`,
      };
    if (place || !this.isPlain || this.mostRoom < cpu) return undefined;
    return {
      wanted: `the Pod ${name} on a node`,
      came: `it's still waiting. It requests ${cpus(cpu)}, and ${this.rooms[0]!.name} has ${cpus(this.mostRoom)} free. ${fitting}`,
    };
  }

  async #showVerdict({ name, cpu }: Guest, place: string | undefined): Promise<void> {
    const asked = place ?? this.rooms[0]!.name;
    await this.#stage.show('filterResources', ({ args, result }: Call<[Pod, NodeInfo], Status>) => {
      const isOurs = args[0].metadata?.name === name && args[1].node.metadata?.name === asked;
      const fits = result.code === 'Success';
      if (!isOurs || (place && !fits)) return undefined;
      return {
        asked: `filterResources(${name}: ${cpus(cpu)}, ${asked})`,
        answered: fits ? 'Success' : `${result.code}: ${result.reasons?.map(String).join(', ')}`,
        meaning: place
          ? `${name} goes to ${place}.`
          : `No node can take ${name}, so it stays Pending.`,
        travels: { from: you, to: place ?? name, label: place ? `${name} fits` : 'no room' },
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

/** To tenths of a CPU. */
function round(cpu: number): number {
  return Math.max(100, Math.floor(cpu / 100) * 100);
}

function cpus(cpu: number): string {
  return countNoun(cpu / 1000, 'CPU');
}
