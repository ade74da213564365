import { type Node, type NodeInfo, type Pod, type Random, seededRandom } from 'course/kit';
import {
  type CallPicture,
  type Choice,
  createChoice,
  describeCluster,
  type Frame,
  joinClausesWithAnd,
  msg,
  plural,
  type SimulationRun,
  showCluster,
  t,
} from '#simulation';

/** The exercise's module. */
export type ResourcesPart = typeof import('#exercise/scheduler/node-resources-fit');

/**
 * A simulated Pod. Once it's unschedulable, it isn't retried until something changes that could
 * make it fit.
 */
interface Workload {
  readonly name: string;
  cpus: number;
  node?: string;
  isUnschedulable?: boolean;
}

const nodeCpus = { 'node-1': 4, 'node-2': 4, 'node-3': 2 };
const nodes = Object.entries(nodeCpus).map(([name, cpus]) => createNode(name, cpus));
const sizes = [1, 1, 2, 2, 3];
const maxCpus = 8;
/** No new Pods are created while this many are pending. */
const maxPending = 2;
const podNames = [...'abcdefghijklmnopqrstuvwxyz'];

/**
 * A simulated cluster that filters and scores one Pod per step. When there is nothing to schedule,
 * a Pod finishes instead.
 */
export class ResourcesWorld implements SimulationRun {
  readonly #part: ResourcesPart;
  readonly #random: Random;
  #pods: Workload[] = [];
  #createdCount = 0;
  #narration: string[];
  /** The last scheduling attempt, for the picture: each node's result, and the decision. */
  #notes = new Map<string, string>();
  #call: CallPicture | undefined;

  constructor(part: ResourcesPart, seed: number) {
    this.#part = part;
    this.#random = seededRandom(seed);
    const capacities = Object.entries(nodeCpus).map(([name, cpus]) =>
      t('{node} has {cpus} CPUs', { node: name, cpus }),
    );
    this.#narration = [
      t('{statement}.', { statement: joinClausesWithAnd(capacities) }),
      ...this.#addPod(),
    ];
  }

  step(): void {
    this.#clearLastAttempt();
    const next = this.#pending.find(({ isUnschedulable }) => !isUnschedulable);
    // If no Pod is running, remove a pending one. A Pod that fits nowhere would otherwise block the
    // others forever.
    const toRemove = this.#pods.find(({ node }) => node) ?? this.#pods[0]!;
    const messages = next
      ? this.#schedule(next)
      : this.#remove(toRemove, msg('Pod {name} on {node} finishes, which frees up room.'));
    this.#narration = [...messages, ...this.#addPod()];
  }

  choices(): Choice[] {
    const { name, cpus } = this.#pending[0]!;
    const requests = plural('It requests {count} CPU.', 'It requests {count} CPUs.', cpus);
    return [
      ...Object.keys(nodeCpus).map((node) => {
        const last = this.#podsOn(node).at(-1);
        const label = last
          ? t('delete Pod {name} on {node}', { name: last.name, node })
          : t('delete a Pod on {node}', { node });
        const why = !last && t('There are no Pods on {node}.', { node });
        return createChoice(`delete-${node}`, label, why, last?.name);
      }),
      ...[
        createChoice('halve', t("halve Pod {name}'s request", { name }), cpus < 2 && requests),
        createChoice(
          'double',
          t("double Pod {name}'s request", { name }),
          2 * cpus > maxCpus && requests,
        ),
      ].map((choice) => ({ ...choice, target: name })),
    ];
  }

  choose(id: string): void {
    this.#clearLastAttempt();
    const last = this.#podsOn(id.replace('delete-', '')).at(-1);
    this.#narration = last
      ? this.#remove(last, msg('Pod {name} on {node} is deleted, which frees up room.'))
      : this.#resize(id === 'double' ? 2 : 0.5);
  }

  frame(): Frame {
    const cluster = describeCluster(nodes, this.#pods.map(toPod), {
      showsCpu: 'briefly',
      parts: [{ name: 'scheduler' }],
      ...(this.#call && { call: this.#call }),
    });
    const annotated = cluster.nodes.map((node) => {
      const note = this.#notes.get(node.name);
      return note ? { ...node, note } : node;
    });
    const part = 'scheduler/node-resources-fit';
    return { sentences: this.#narration, part, ...showCluster({ ...cluster, nodes: annotated }) };
  }

  get #pending(): Workload[] {
    return this.#pods.filter(({ node }) => !node);
  }

  #podsOn(name: string): Workload[] {
    return this.#pods.filter(({ node }) => node === name);
  }

  #clearLastAttempt(): void {
    this.#notes = new Map();
    this.#call = undefined;
  }

  /** Creates a Pod if the scheduler has nothing else to try. */
  #addPod(): string[] {
    const pending = this.#pending;
    if (pending.length >= maxPending || pending.some(({ isUnschedulable }) => !isUnschedulable))
      return [];
    let name: string;
    do name = podNames[this.#createdCount++ % podNames.length]!;
    while (this.#pods.some((pod) => pod.name === name));
    const cpus = sizes[this.#random.intn(sizes.length)]!;
    this.#pods.push({ name, cpus });
    return [
      plural(
        'Next up is Pod {name}, which requests {count} CPU.',
        'Next up is Pod {name}, which requests {count} CPUs.',
        cpus,
        { name },
      ),
    ];
  }

  #schedule(workload: Workload): string[] {
    const { name } = workload;
    const pod = toPod(workload);
    const infos = nodes.map((node) => ({
      node,
      pods: this.#podsOn(getNodeName({ node })).map(toPod),
    }));
    const feasible = infos.filter(
      (info) => this.#part.filterResources(pod, info).code === 'Success',
    );
    const scores = feasible.length > 0 ? this.#part.scoreLeastAllocated(pod, feasible) : [];
    const results = infos.map((info) => {
      const node = getNodeName(info);
      const at = feasible.indexOf(info);
      const note = at < 0 ? t('no room') : plural('{count} point', '{count} points', scores[at]!);
      this.#notes.set(node, note);
      return at < 0
        ? t('{node} has no room', { node })
        : t('{node} gets {points}', { node, points: note });
    });
    const best = feasible[scores.indexOf(Math.max(...scores))];
    const label = best
      ? t('Pod {name} goes to {node}', { name, node: getNodeName(best) })
      : t('Pod {name} must wait', { name });
    this.#call = { from: 'scheduler', to: name, label };
    if (best) workload.node = getNodeName(best);
    else workload.isUnschedulable = true;
    return [
      t('For Pod {name}, {results}. {decision}.', {
        name,
        results: joinClausesWithAnd(results),
        decision: label,
      }),
    ];
  }

  #remove(workload: Workload, message: string): string[] {
    const { name, node } = workload;
    this.#pods = this.#pods.filter((pod) => pod !== workload);
    if (!node) return [t("Pod {name} doesn't fit on any node, so its owner deletes it.", { name })];
    const unschedulable = this.#pending.filter(({ isUnschedulable }) => isUnschedulable);
    for (const pod of unschedulable) pod.isUnschedulable = false;
    return [
      t(message, { name, node }),
      ...(unschedulable.length > 0 ? [t('The scheduler will retry the waiting Pods.')] : []),
    ];
  }

  #resize(factor: number): string[] {
    const first = this.#pending[0]!;
    first.cpus *= factor;
    first.isUnschedulable = false;
    return [
      plural(
        'Pod {name} now requests {count} CPU.',
        'Pod {name} now requests {count} CPUs.',
        first.cpus,
        { name: first.name },
      ),
    ];
  }
}

/** Each CPU comes with 1 GiB, so memory fills up as the CPUs do, and one bar shows both. */
function toResources(cpus: number) {
  return { cpu: `${cpus * 1000}m`, memory: `${cpus * 1024}Mi` };
}

function createNode(name: string, cpus: number): Node {
  const conditions = [{ type: 'Ready', status: 'True' }];
  return {
    metadata: { name },
    status: { conditions, allocatable: { ...toResources(cpus), pods: '110' } },
  };
}

function toPod({ name, cpus, node }: Workload): Pod {
  const containers = [{ name: 'main', resources: { requests: toResources(cpus) } }];
  const metadata = { name, namespace: 'default' };
  if (!node) return { metadata, spec: { containers } };
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
  return { metadata, spec: { containers, nodeName: node }, status };
}

function getNodeName({ node }: Pick<NodeInfo, 'node'>): string {
  return node.metadata!.name!;
}
