import { type Random, seededRandom } from 'course/kit';
import type { NodeLoad } from '#exercise/start/warm-up';
import {
  type Choice,
  createChoice,
  type Frame,
  joinWithAnd,
  plural,
  type SimulationRun,
  showCluster,
  t,
} from '#simulation';
import { describePlacements } from './describe-placements.ts';
import { isOverloaded, nodesPicture } from './nodes-picture.ts';
import { type ChooseNode, explainChoice, placePods } from './place-pods.ts';
import { WarmUpCluster } from './warm-up-cluster.ts';

/** The cluster starts with this many Pods, and keeps returning to it. */
const baselinePods = 6;
/** The most Pods that fit in the picture on one node. */
const maxPods = 12;

/** Applies one scripted event and returns its narration, or undefined if it can't happen now. */
type ScriptedEvent = () => string[] | undefined;

/**
 * A simulated cluster with three nodes, Pods that come and go, and a scheduler that calls the
 * exercise's `chooseNode`. Six Pods are scheduled up front. Each step then applies the next
 * possible event from a repeating script.
 */
export class SchedulerWorld implements SimulationRun {
  readonly #cluster = new WarmUpCluster();
  readonly #choose: ChooseNode;
  readonly #random: Random;
  readonly #script: readonly ScriptedEvent[] = [
    () => this.#replacePods(),
    () => this.#addPod(),
    () => this.#startNode(),
    () => this.#addPod(),
    () => this.#finishPods(),
    () => this.#stopNode(),
  ];
  #next = 0;
  #narration: string[];

  constructor(choose: ChooseNode, seed: number) {
    this.#choose = choose;
    this.#random = seededRandom(seed);
    this.#cluster.addPods(baselinePods);
    this.#narration = this.#placePods();
  }

  /** A node can always start or stop, so the loop always finds a possible event. */
  step(): void {
    let narration: string[] | undefined;
    while (!narration) narration = this.#script[this.#next++ % this.#script.length]!();
    this.#narration = narration;
  }

  choices(): Choice[] {
    const nodes = this.#cluster.nodes.map(({ name, ready }) => ({
      id: name,
      label: ready ? t('stop {node}', { node: name }) : t('make {node} ready', { node: name }),
      target: name,
    }));
    const full = this.#cluster.podCount >= maxPods;
    const why = t('The picture only has room for {maxPods} Pods.', { maxPods });
    return [...nodes, createChoice('pod', t('add a Pod'), full && why)];
  }

  choose(id: string): void {
    const node = this.#cluster.nodes.find(({ name }) => name === id);
    this.#narration = node ? this.#toggleNode(node) : this.#addPod()!;
    // After a node is stopped, the next step replaces its Pods.
    if (node?.ready) this.#next = 0;
  }

  frame(): Frame {
    const { nodes, waiting } = this.#cluster;
    const podsOn = (node: NodeLoad) => this.#cluster.podsOn([node]);
    return { sentences: this.#narration, ...showCluster(nodesPicture(nodes, podsOn, waiting)) };
  }

  #placePods(): string[] {
    const placements = placePods(this.#cluster, this.#choose);
    const { nodes } = this.#cluster;
    const why = () => explainChoice(nodes, this.#choose);
    const chosen = placements.flatMap((each) => ('node' in each ? each.node.name : []));
    const full = nodes.filter((node) => isOverloaded(node) && chosen.includes(node.name));
    return [
      ...describePlacements(placements, why),
      ...full.map(({ name, pods }) =>
        t('With {pods} Pods, {node} is overloaded.', { pods, node: name }),
      ),
    ];
  }

  #addPod(): string[] | undefined {
    if (this.#cluster.podCount >= maxPods) return undefined;
    this.#cluster.addPods(1);
    return [t('A new Pod arrives.'), ...this.#placePods()];
  }

  /**
   * Replaces the Pods on unready nodes, as a real cluster does. Pods never move, so new ones are
   * created.
   */
  #replacePods(): string[] | undefined {
    const unready = this.#cluster.nodes.filter(({ pods, ready }) => pods > 0 && !ready);
    if (unready.length === 0) return undefined;
    const lost = this.#cluster.podsOn(unready);
    this.#cluster.removePods(lost);
    this.#cluster.addPods(lost.length);
    const names = joinWithAnd(unready.map(({ name }) => name));
    const replaced = plural(
      'A new Pod replaces the one on {nodes}.',
      'New Pods replace those on {nodes}.',
      lost.length,
      { nodes: names },
    );
    return [replaced, ...this.#placePods()];
  }

  #finishPods(): string[] | undefined {
    const running = this.#cluster.podsOn(this.#cluster.nodes.filter(({ ready }) => ready));
    const finished = running.slice(0, Math.max(0, this.#cluster.podCount - baselinePods));
    if (finished.length === 0) return undefined;
    this.#cluster.removePods(finished);
    return [
      plural(
        '{count} Pod finishes its work and exits.',
        '{count} Pods finish their work and exit.',
        finished.length,
      ),
    ];
  }

  #startNode(): string[] | undefined {
    const node = this.#pick(this.#cluster.nodes.filter(({ ready }) => !ready));
    return node && this.#toggleNode(node);
  }

  #stopNode(): string[] | undefined {
    const ready = this.#cluster.nodes.filter((node) => node.ready);
    return ready.length > 1 ? this.#toggleNode(this.#pick(ready)!) : undefined;
  }

  #pick(nodes: readonly NodeLoad[]): NodeLoad | undefined {
    return nodes.length > 0 ? nodes[this.#random.intn(nodes.length)] : undefined;
  }

  /** Toggles a node's readiness, then retries the pending Pods. */
  #toggleNode({ name, pods, ready }: NodeLoad): string[] {
    this.#cluster.setReady(name, !ready);
    const podsSentence = ready
      ? plural('Its Pod stops.', 'Its {count} Pods stop.', pods)
      : plural('Its Pod starts.', 'Its {count} Pods start.', pods);
    return [
      ready
        ? t('{node} is no longer ready.', { node: name })
        : t('{node} is now ready.', { node: name }),
      ...(pods > 0 ? [podsSentence] : []),
      ...this.#placePods(),
    ];
  }
}
