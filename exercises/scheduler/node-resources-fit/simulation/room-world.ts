import {
  type Node,
  type NodeInfo,
  type Pod,
  type Random,
  type Status,
  seededRandom,
} from 'course/kit';
import {
  type CallPicture,
  type Choice,
  countNoun,
  describeCluster,
  type Frame,
  listNames,
  offer,
  type SimulationRun,
  showCluster,
} from '#simulation';

/** What the simulation needs of this exercise's file. */
export interface ResourcesPart {
  filterResources(pod: Pod, nodeInfo: NodeInfo): Status;
  scoreLeastAllocated(pod: Pod, nodeInfos: readonly NodeInfo[]): number[];
}

/** A Pod. It is refused until something changes that can help it. */
interface Workload {
  readonly name: string;
  cpus: number;
  node?: string;
  isRefused?: boolean;
}

const nodeCpus = { 'node-1': 4, 'node-2': 4, 'node-3': 2 };
const nodes = Object.entries(nodeCpus).map(([name, cpus]) => nodeOf(name, cpus));
const sizes = [1, 1, 2, 2, 3];
const mostCpus = 8;
/** While so many wait, no new Pod comes. */
const mostWaiting = 2;
const letters = [...'abcdefghijklmnopqrstuvwxyz'];

/** One Pod a step is filtered and scored. When nothing else can happen, a Pod ends. */
export class RoomWorld implements SimulationRun {
  readonly #part: ResourcesPart;
  readonly #random: Random;
  #pods: Workload[] = [];
  #made = 0;
  #said: string[];
  /** What the scheduler thinks of each node, and what it does then. */
  #notes = new Map<string, string>();
  #call: CallPicture | undefined;

  constructor(part: ResourcesPart, seed: number) {
    this.#part = part;
    this.#random = seededRandom(seed);
    const rooms = Object.entries(nodeCpus).map(([name, cpus]) => `${name} has ${cpus} CPUs`);
    this.#said = [`${listNames(rooms)}.`, ...this.#addPod()];
  }

  step(): void {
    this.#forget();
    const next = this.#waiting.find(({ isRefused }) => !isRefused);
    // A Pod that no node can ever take would block the others for good.
    const ending = this.#pods.find(({ node }) => node) ?? this.#pods[0]!;
    const said = next ? this.#schedule(next) : this.#remove(ending, 'finishes');
    this.#said = [...said, ...this.#addPod()];
  }

  choices(): Choice[] {
    const { name, cpus } = this.#waiting[0]!;
    const requests = `It requests ${countNoun(cpus, 'CPU')}.`;
    return [
      ...Object.keys(nodeCpus).map((node) => {
        const last = this.#podsOn(node).at(-1);
        const label = `delete ${last ? `Pod ${last.name}` : 'a Pod'} on ${node}`;
        return offer(`delete-${node}`, label, !last && `There are no Pods on ${node}.`);
      }),
      offer('halve', `halve Pod ${name}'s request`, cpus < 2 && requests),
      offer('double', `double Pod ${name}'s request`, 2 * cpus > mostCpus && requests),
    ];
  }

  choose(id: string): void {
    this.#forget();
    const last = this.#podsOn(id.replace('delete-', '')).at(-1);
    this.#said = last ? this.#remove(last, 'is deleted') : this.#resize(id === 'double' ? 2 : 0.5);
  }

  frame(): Frame {
    const cluster = describeCluster(nodes, this.#pods.map(podOf), {
      showsCpu: 'briefly',
      parts: [{ name: 'scheduler' }],
      ...(this.#call && { call: this.#call }),
    });
    const noted = cluster.nodes.map((node) => {
      const note = this.#notes.get(node.name);
      return note ? { ...node, note } : node;
    });
    const part = 'scheduler/node-resources-fit';
    return { sentences: this.#said, part, ...showCluster({ ...cluster, nodes: noted }) };
  }

  get #waiting(): Workload[] {
    return this.#pods.filter(({ node }) => !node);
  }

  #podsOn(name: string): Workload[] {
    return this.#pods.filter(({ node }) => node === name);
  }

  #forget(): void {
    this.#notes = new Map();
    this.#call = undefined;
  }

  /** A new Pod comes when the scheduler has nothing else to try. */
  #addPod(): string[] {
    const waiting = this.#waiting;
    if (waiting.length >= mostWaiting || waiting.some(({ isRefused }) => !isRefused)) return [];
    let name: string;
    do name = letters[this.#made++ % letters.length]!;
    while (this.#pods.some((pod) => pod.name === name));
    const cpus = sizes[this.#random.intn(sizes.length)]!;
    this.#pods.push({ name, cpus });
    return [`Next up is Pod ${name}, which requests ${countNoun(cpus, 'CPU')}.`];
  }

  #schedule(workload: Workload): string[] {
    const { name } = workload;
    const pod = podOf(workload);
    const infos = nodes.map((node) => ({ node, pods: this.#podsOn(nameOf({ node })).map(podOf) }));
    const fit = infos.filter((info) => this.#part.filterResources(pod, info).code === 'Success');
    const points = fit.length > 0 ? this.#part.scoreLeastAllocated(pod, fit) : [];
    for (const info of infos) {
      const at = fit.indexOf(info);
      this.#notes.set(nameOf(info), at < 0 ? 'no room' : countNoun(points[at]!, 'point'));
    }
    const found = `For Pod ${name}, ${listNames([...this.#notes].map((note) => note.join(note[1] === 'no room' ? ' has ' : ' gets ')))}.`;
    const best = fit[points.indexOf(Math.max(...points))];
    const label = best ? `Pod ${name} goes to ${nameOf(best)}` : `Pod ${name} must wait`;
    this.#call = { from: 'scheduler', to: name, label };
    if (best) workload.node = nameOf(best);
    else workload.isRefused = true;
    return [`${found} ${label}.`];
  }

  #remove(workload: Workload, how: string): string[] {
    const { name, node } = workload;
    this.#pods = this.#pods.filter((pod) => pod !== workload);
    if (!node) return [`Pod ${name} doesn't fit on any node, so its owner deletes it.`];
    const refused = this.#waiting.filter(({ isRefused }) => isRefused);
    for (const pod of refused) pod.isRefused = false;
    return [
      `Pod ${name} on ${node} ${how}, which frees up room.`,
      ...(refused.length > 0 ? ['The scheduler will retry the waiting Pods.'] : []),
    ];
  }

  #resize(factor: number): string[] {
    const first = this.#waiting[0]!;
    first.cpus *= factor;
    first.isRefused = false;
    return [`Pod ${first.name} now requests ${countNoun(first.cpus, 'CPU')}.`];
  }
}

/** Each CPU comes with 1 GiB, so memory fills up as the CPUs do, and one bar shows both. */
function amountsOf(cpus: number) {
  return { cpu: `${cpus * 1000}m`, memory: `${cpus * 1024}Mi` };
}

function nodeOf(name: string, cpus: number): Node {
  const conditions = [{ type: 'Ready', status: 'True' }];
  return {
    metadata: { name },
    status: { conditions, allocatable: { ...amountsOf(cpus), pods: '110' } },
  };
}

function podOf({ name, cpus, node }: Workload): Pod {
  const containers = [{ name: 'main', resources: { requests: amountsOf(cpus) } }];
  const metadata = { name, namespace: 'default' };
  if (!node) return { metadata, spec: { containers } };
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
  return { metadata, spec: { containers, nodeName: node }, status };
}

function nameOf({ node }: Pick<NodeInfo, 'node'>): string {
  return node.metadata!.name!;
}
