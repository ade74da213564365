import { type Random, seededRandom } from 'course/kit';
import type { NodeLoad } from '#exercise/start/warm-up';
import {
  type Choice,
  countNoun,
  createChoice,
  type Frame,
  listNames,
  type SimulationRun,
  showCluster,
} from '#simulation';
import { isOverloaded, nodesPicture } from './nodes-picture.ts';
import { type ChooseNode, explainChoice, placePods } from './place-pods.ts';
import { SmallNodes } from './small-nodes.ts';
import { tellPlacements } from './tell-placements.ts';

/** The cluster begins with so many Pods, and comes back to this number. */
const usualPods = 6;
/** So many Pods fit into the picture on one node. */
const mostPods = 12;

/** Something that happens in the cluster: tells it, or gives undefined if it cannot happen now. */
type Turn = () => string[] | undefined;

/** Three nodes, Pods that come and go, and a scheduler that asks `chooseNode`. It has placed six Pods before the first step. */
export class SchedulerWorld implements SimulationRun {
  readonly #cluster = new SmallNodes();
  readonly #choose: ChooseNode;
  readonly #random: Random;
  readonly #turns: readonly Turn[] = [
    () => this.#replacePods(),
    () => this.#addPod(),
    () => this.#startNode(),
    () => this.#addPod(),
    () => this.#endPods(),
    () => this.#stopNode(),
  ];
  #next = 0;
  #said: string[];

  constructor(choose: ChooseNode, seed: number) {
    this.#choose = choose;
    this.#random = seededRandom(seed);
    this.#cluster.addPods(usualPods);
    this.#said = this.#placePods();
  }

  /** A node can always start or stop, so one of the turns is possible. */
  step(): void {
    let told: string[] | undefined;
    while (!told) told = this.#turns[this.#next++ % this.#turns.length]!();
    this.#said = told;
  }

  choices(): Choice[] {
    const nodes = this.#cluster.nodes.map(({ name, ready }) => ({
      id: name,
      label: ready ? `stop ${name}` : `make ${name} ready`,
    }));
    const full = this.#cluster.podCount >= mostPods;
    const why = `The picture only has room for ${mostPods} Pods.`;
    return [...nodes, createChoice('pod', 'add a Pod', full && why)];
  }

  choose(id: string): void {
    const node = this.#cluster.nodes.find(({ name }) => name === id);
    this.#said = node ? this.#switchNode(node) : this.#addPod()!;
    // The next step replaces the Pods of a node that was stopped.
    if (node?.ready) this.#next = 0;
  }

  frame(): Frame {
    const { nodes, waiting } = this.#cluster;
    const podsOn = (node: NodeLoad) => this.#cluster.podsOn([node]);
    return { sentences: this.#said, ...showCluster(nodesPicture(nodes, podsOn, waiting)) };
  }

  #placePods(): string[] {
    const placements = placePods(this.#cluster, this.#choose);
    const { nodes } = this.#cluster;
    const why = () => explainChoice(nodes, this.#choose);
    const chosen = placements.flatMap((each) => ('node' in each ? each.node.name : []));
    const full = nodes.filter((node) => isOverloaded(node) && chosen.includes(node.name));
    return [
      ...tellPlacements(placements, why),
      ...full.map(({ name, pods }) => `With ${pods} Pods, ${name} is overloaded.`),
    ];
  }

  #addPod(): string[] | undefined {
    if (this.#cluster.podCount >= mostPods) return undefined;
    this.#cluster.addPods(1);
    return ['A new Pod arrives.', ...this.#placePods()];
  }

  /** As the cluster does for Pods of a node that stays silent. Pods do not move: new ones take their place. */
  #replacePods(): string[] | undefined {
    const silent = this.#cluster.nodes.filter(({ pods, ready }) => pods > 0 && !ready);
    if (silent.length === 0) return undefined;
    const lost = this.#cluster.podsOn(silent);
    this.#cluster.removePods(lost);
    this.#cluster.addPods(lost.length);
    const names = listNames(silent.map(({ name }) => name));
    const replaced = lost.length === 1 ? 'A new Pod replaces the one' : 'New Pods replace those';
    return [`${replaced} on ${names}.`, ...this.#placePods()];
  }

  #endPods(): string[] | undefined {
    const running = this.#cluster.podsOn(this.#cluster.nodes.filter(({ ready }) => ready));
    const ending = running.slice(0, Math.max(0, this.#cluster.podCount - usualPods));
    if (ending.length === 0) return undefined;
    this.#cluster.removePods(ending);
    const have = ending.length === 1 ? 'finishes its work and exits' : 'finish their work and exit';
    return [`${countNoun(ending.length, 'Pod')} ${have}.`];
  }

  #startNode(): string[] | undefined {
    const node = this.#pick(this.#cluster.nodes.filter(({ ready }) => !ready));
    return node && this.#switchNode(node);
  }

  #stopNode(): string[] | undefined {
    const ready = this.#cluster.nodes.filter((node) => node.ready);
    return ready.length > 1 ? this.#switchNode(this.#pick(ready)!) : undefined;
  }

  #pick(nodes: readonly NodeLoad[]): NodeLoad | undefined {
    return nodes.length > 0 ? nodes[this.#random.intn(nodes.length)] : undefined;
  }

  /** Stops a node that is ready, and makes another one ready. Pods that wait are tried again. */
  #switchNode({ name, pods, ready }: NodeLoad): string[] {
    this.#cluster.setReady(name, !ready);
    const verb = ready ? 'stop' : 'start';
    const its = pods === 1 ? `Its Pod ${verb}s.` : `Its ${pods} Pods ${verb}.`;
    return [
      `${name} is ${ready ? 'no longer ready' : 'now ready'}.`,
      ...(pods > 0 ? [its] : []),
      ...this.#placePods(),
    ];
  }
}
