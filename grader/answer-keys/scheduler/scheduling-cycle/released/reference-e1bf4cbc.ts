import {
  ApiError,
  keyOf,
  maxNodeScore,
  type Node,
  type NodeInfo,
  PluginError,
  type Pod,
  type Random,
  type SchedulerPlugin,
  type SchedulingEvent,
  type Status,
} from 'course/kit';

/** Which plugin refused a node, and what it said. */
export interface Refusal {
  readonly nodeName: string;
  readonly plugin: string;
  readonly status: Status;
}

/** The score of a node: the weighted scores of all plugins, added up. */
export interface NodeScore {
  readonly nodeName: string;
  readonly score: number;
}

export interface SchedulerOptions {
  /** In the order in which they are asked. */
  readonly plugins: readonly SchedulerPlugin[];
  readonly random: Random;
  /** Sends the binding. Throws ApiError if the apiserver refuses it, for example 409 Conflict. */
  readonly bind: (pod: Pod, nodeName: string) => void;
  /** The scheduler takes the Pods that ask for this name; `default-scheduler` if it is absent. */
  readonly schedulerName?: string;
}

/** What became of a Pod (its key, as keyOf gives it): a node, or what its condition PodScheduled will say. */
export type Outcome =
  | { readonly pod: string; readonly nodeName: string }
  | {
      readonly pod: string;
      readonly reason: 'Unschedulable' | 'SchedulerError';
      readonly message: string;
    };

/**
 * Asks the plugins about each node. Throws PluginError if a plugin failed, as `askFilter` does.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/schedule_one.go, findNodesThatPassFilters.
 */
export function filterNodes(
  plugins: readonly SchedulerPlugin[],
  pod: Pod,
  nodeInfos: readonly NodeInfo[],
): { feasible: NodeInfo[]; refusals: Refusal[] } {
  const feasible: NodeInfo[] = [];
  const refusals: Refusal[] = [];
  for (const nodeInfo of nodeInfos) {
    const refusal = findRefusal(plugins, pod, nodeInfo, nodeInfos);
    if (refusal) refusals.push(refusal);
    else feasible.push(nodeInfo);
  }
  return { feasible, refusals };
}

/** The first refusal is enough: one plugin cannot overrule another. */
function findRefusal(
  plugins: readonly SchedulerPlugin[],
  pod: Pod,
  nodeInfo: NodeInfo,
  nodeInfos: readonly NodeInfo[],
): Refusal | undefined {
  for (const plugin of plugins) {
    const status = askFilter(plugin, pod, nodeInfo, nodeInfos);
    if (status.code !== 'Success')
      return { nodeName: keyOf(nodeInfo.node), plugin: plugin.name, status };
  }
  return undefined;
}

/**
 * The scores of the feasible nodes, in their order. Throws PluginError if a plugin failed, as `askScores` does.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/framework/runtime/framework.go, RunScorePlugins.
 */
export function scoreNodes(
  plugins: readonly SchedulerPlugin[],
  pod: Pod,
  feasible: readonly NodeInfo[],
  nodeInfos: readonly NodeInfo[],
): NodeScore[] {
  const sums = feasible.map(() => 0);
  for (const plugin of plugins)
    for (const [i, score] of askScores(plugin, pod, feasible, nodeInfos).entries())
      sums[i]! += score * (plugin.weight ?? 1);
  return feasible.map(({ node }, i) => ({ nodeName: keyOf(node), score: sums[i]! }));
}

/** The name of the node with the highest score. If several nodes have it, chance decides. */
export function pickNode(scores: readonly NodeScore[], random: Random): string {
  const highest = Math.max(...scores.map(({ score }) => score));
  const best = scores.filter(({ score }) => score === highest);
  return best[random.intn(best.length)]!.nodeName;
}

/**
 * The scheduler: it hears of nodes and Pods, tries one Pod at a time, and binds one Pod at a time.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/schedule_one.go and eventhandlers.go.
 */
export class Scheduler {
  readonly #options: SchedulerOptions;
  readonly #queue: SchedulingQueue;
  readonly #nodes = new Map<string, Node>();
  /** Pods on a node by their keys, all with `spec.nodeName`: those that the apiserver told of, and those assumed. */
  readonly #pods = new Map<string, Pod>();
  /** Keys of the assumed Pods, in their order, until the apiserver tells of them with a node. */
  readonly #assumed = new Set<string>();

  constructor(options: SchedulerOptions) {
    this.#options = options;
    this.#queue = new SchedulingQueue(options.plugins);
  }

  /** Scheduling cycle: takes the next Pod and finds a node for it. Undefined if no Pod is active. */
  scheduleOne(now: number): Outcome | undefined {
    const pod = this.#queue.pop(now)?.pod;
    if (!pod) return undefined;
    try {
      return this.#place(pod, now);
    } catch (error) {
      if (!(error instanceof PluginError)) throw error;
      // No plugin has refused the Pod, so there is no event to wait for.
      return this.#sendBack(pod, 'SchedulerError', error.message, [], now);
    }
  }

  /** Binding cycle: binds the Pod that was assumed first. Undefined if every assumed Pod is bound. */
  bindOne(now: number): Outcome | undefined {
    const pod = this.#nextToBind(now);
    if (!pod) return undefined;
    const nodeName = pod.spec!.nodeName!;
    try {
      this.#options.bind(pod, nodeName);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      this.#forget(pod);
      return this.#sendBack(pod, 'SchedulerError', error.message, [], now);
    }
    this.#queue.delete(keyOf(pod));
    return { pod: keyOf(pod), nodeName };
  }

  #place(pod: Pod, now: number): Outcome {
    const { plugins, random } = this.#options;
    const nodeInfos = this.nodeInfos();
    const { feasible, refusals } = filterNodes(plugins, pod, nodeInfos);
    if (feasible.length === 0) {
      const message = fitErrorMessage(refusals.map(({ status }) => status));
      const refusedBy = refusals.map(({ plugin }) => plugin);
      return this.#sendBack(pod, 'Unschedulable', message, refusedBy, now);
    }
    const nodeName =
      feasible.length === 1
        ? keyOf(feasible[0]!.node)
        : pickNode(scoreNodes(plugins, pod, feasible, nodeInfos), random);
    this.#assume(pod, nodeName);
    return { pod: keyOf(pod), nodeName };
  }

  /** Every failure ends here: the Pod waits in the queue for its next attempt. */
  #sendBack(
    pod: Pod,
    reason: 'Unschedulable' | 'SchedulerError',
    message: string,
    refusedBy: readonly string[],
    now: number,
  ): Outcome {
    this.#queue.requeue(keyOf(pod), refusedBy, now);
    return { pod: keyOf(pod), reason, message };
  }

  // Given, finished, from here to the end of the file: the memory of the scheduler, what it asks a plugin, and its queue.

  /** All nodes, in the order in which they came, each with the Pods on it. */
  nodeInfos(): NodeInfo[] {
    const pods = [...this.#pods.values()];
    return [...this.#nodes].map(([name, node]) => ({
      node,
      pods: pods.filter(({ spec }) => spec?.nodeName === name),
    }));
  }

  /** Puts a Pod on a node in the memory of the scheduler. The apiserver does not know of it yet. */
  #assume(pod: Pod, nodeName: string): void {
    const key = keyOf(pod);
    this.#pods.set(key, { ...pod, spec: { ...pod.spec!, nodeName } });
    this.#assumed.add(key);
  }

  /** Takes an assumed Pod off its node again. This can help Pods that found no room, so the queue hears of it. */
  #forget(pod: Pod): void {
    const key = keyOf(pod);
    this.#assumed.delete(key);
    if (this.#pods.delete(key)) this.#queue.move('AssignedPodDelete');
  }

  /** The Pod that was assumed first and is not bound yet, with `spec.nodeName`. */
  #nextToBind(now: number): Pod | undefined {
    const key = [...this.#assumed].find((each) => this.#queue.where(each, now) === 'in-flight');
    return key === undefined ? undefined : this.#pods.get(key);
  }

  /** A node is new or has changed. */
  nodeChanged(node: Node): void {
    const name = keyOf(node);
    const event = this.#nodes.has(name) ? 'NodeUpdate' : 'NodeAdd';
    this.#nodes.set(name, node);
    this.#queue.move(event);
  }

  /** A node is gone. */
  nodeDeleted(node: Node): void {
    if (this.#nodes.delete(keyOf(node))) this.#queue.move('NodeDelete');
  }

  /** A Pod is new or has changed. Without a node, it comes into the queue. */
  podChanged(pod: Pod, now: number): void {
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') this.podDeleted(pod);
    else if (pod.spec?.nodeName) this.#podAssigned(pod);
    else this.#podWaits(pod, now);
  }

  /** A Pod is gone, or it has ended and needs no room. */
  podDeleted(pod: Pod): void {
    this.#queue.delete(keyOf(pod));
    this.#forget(pod);
  }

  #podAssigned(pod: Pod): void {
    const key = keyOf(pod);
    const isNew = this.#assumed.delete(key) || !this.#pods.has(key);
    this.#queue.delete(key);
    this.#pods.set(key, pod);
    if (isNew) this.#queue.move('AssignedPodAdd');
  }

  #podWaits(pod: Pod, now: number): void {
    const { schedulerName = 'default-scheduler' } = this.#options;
    const key = keyOf(pod);
    if ((pod.spec?.schedulerName || 'default-scheduler') !== schedulerName) return;
    // The apiserver can tell of an assumed Pod as it was before its binding.
    if (this.#pods.has(key)) return;
    if (pod.metadata?.deletionTimestamp) this.#queue.delete(key);
    else this.#queue.add(pod, now);
  }
}

/** What a plugin says about a node. One without `filter` refuses no node. Throws PluginError if the plugin failed. */
function askFilter(
  plugin: SchedulerPlugin,
  pod: Pod,
  nodeInfo: NodeInfo,
  nodeInfos: readonly NodeInfo[],
): Status {
  const status = plugin.filter?.(pod, nodeInfo, nodeInfos) ?? { code: 'Success', reasons: [] };
  if (status.code === 'Error')
    throw new PluginError(`running "${plugin.name}" filter plugin: ${status.reasons.join(', ')}`);
  return status;
}

/**
 * The scores that a plugin gives to the feasible nodes, in their order, from 0 to `maxNodeScore`. A plugin without `score`
 * gives 0 to each node. Throws PluginError for a score that is out of range.
 */
function askScores(
  plugin: SchedulerPlugin,
  pod: Pod,
  feasible: readonly NodeInfo[],
  nodeInfos: readonly NodeInfo[],
): number[] {
  if (!plugin.score) return feasible.map(() => 0);
  const raw = plugin.score(pod, feasible, nodeInfos);
  const scores = plugin.normalizeScore?.(pod, raw) ?? raw;
  const wrong = scores.find((score) => score < 0 || score > maxNodeScore);
  if (wrong !== undefined)
    throw new PluginError(
      `plugin "${plugin.name}" returns an invalid score ${wrong}, it should in the range of [0, ${maxNodeScore}] after normalizing`,
    );
  return scores;
}

/**
 * Why no node is feasible, as `kubectl describe pod` shows it: `0/3 nodes are available: 1 Insufficient cpu, 2 Too many pods.`
 * Takes one status for each node.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/framework/types.go, FitError.Error.
 */
export function fitErrorMessage(statuses: readonly Status[]): string {
  if (statuses.length === 0) return 'no nodes available to schedule pods';
  const counts = new Map<string, number>();
  for (const reason of statuses.flatMap(({ reasons }) => reasons))
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const counted = [...counts].map(([reason, count]) => `${count} ${reason}`).sort();
  const start = `0/${statuses.length} nodes are available:`;
  return counted.length === 0 ? start : `${start} ${counted.join(', ')}.`;
}

/** A Pod that was taken from the queue to be tried. `attempts` counts this attempt, too. */
export interface QueuedPod {
  readonly pod: Pod;
  readonly attempts: number;
}

/**
 * `active`: can be popped. `backoff`: has failed and must wait some seconds. `unschedulable`: waits for an event that can help it.
 * `in-flight`: was popped and is not bound yet.
 */
export type QueuePlace = 'active' | 'backoff' | 'unschedulable' | 'in-flight';

/** What the queue knows of a Pod. Its place follows from this and from the time. */
interface Entry {
  pod: Pod;
  attempts: number;
  /** When it was added or requeued. */
  since: number;
  /** Names of the plugins that refused it. Empty if it waits for no event. */
  refusedBy: readonly string[];
  /** What happened during the attempt. Undefined if the Pod is not in flight. */
  seen?: SchedulingEvent[] | undefined;
}

/**
 * The Pods that wait for a node. All times are milliseconds and never go back.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/backend/queue/scheduling_queue.go, PriorityQueue.
 */
export class SchedulingQueue {
  readonly #entries = new Map<string, Entry>();
  readonly #plugins: readonly SchedulerPlugin[];

  constructor(plugins: readonly SchedulerPlugin[]) {
    this.#plugins = plugins;
  }

  /** A Pod without a node. If the queue knows its key, this newer version takes the place of the older one. */
  add(pod: Pod, now: number): void {
    const known = this.#entries.get(keyOf(pod));
    if (known) known.pod = pod;
    else this.#entries.set(keyOf(pod), { pod, attempts: 0, since: now, refusedBy: [] });
  }

  /** Takes the active Pod with the highest priority; of several, the one that waits longest. It is in flight until `requeue` or `delete`. */
  pop(now: number): QueuedPod | undefined {
    let first: Entry | undefined;
    for (const entry of this.#entries.values())
      if (placeOf(entry, now) === 'active' && !(first && byPriorityThenTime(first, entry) <= 0))
        first = entry;
    if (!first) return undefined;
    first.attempts += 1;
    first.seen = [];
    return { pod: first.pod, attempts: first.attempts };
  }

  /**
   * The attempt has failed, so the Pod must wait: for its back-off, and for an event that can help it. `refusedBy` are the names
   * of the plugins that refused it. If it is empty, the Pod waits only for its back-off.
   */
  requeue(key: string, refusedBy: readonly string[], now: number): void {
    const entry = this.#entries.get(key);
    if (!entry?.seen) return;
    // What happened during the attempt came too late for it. Without this line, no event would wake the Pod.
    const isHelped = entry.seen.some((event) => this.#helps(event, refusedBy));
    entry.refusedBy = isHelped ? [] : refusedBy;
    entry.since = now;
    entry.seen = undefined;
  }

  /** Something happened in the cluster. The Pods that it can help do not wait for another event. */
  move(event: SchedulingEvent): void {
    for (const entry of this.#entries.values()) {
      if (entry.seen) entry.seen.push(event);
      else if (this.#helps(event, entry.refusedBy)) entry.refusedBy = [];
    }
  }

  /** Forgets a Pod, wherever it is. */
  delete(key: string): void {
    this.#entries.delete(key);
  }

  /** Where a Pod is at this time. Undefined if the queue does not know it. */
  where(key: string, now: number): QueuePlace | undefined {
    const entry = this.#entries.get(key);
    return entry && placeOf(entry, now);
  }

  #helps(event: SchedulingEvent, refusedBy: readonly string[]): boolean {
    return this.#plugins.some(
      ({ name, events }) => refusedBy.includes(name) && (events?.includes(event) ?? true),
    );
  }
}

/** After this time, a Pod is tried again without an event. */
const maxAsideMs = 5 * 60 * 1000;

function placeOf({ seen, since, refusedBy, attempts }: Entry, now: number): QueuePlace {
  if (seen) return 'in-flight';
  const waited = now - since;
  if (refusedBy.length > 0 && waited <= maxAsideMs) return 'unschedulable';
  return waited < backoffMs(attempts) ? 'backoff' : 'active';
}

/** How long a Pod waits after so many attempts: 1, 2, 4, 8 and then 10 seconds. */
export function backoffMs(attempts: number): number {
  return attempts === 0 ? 0 : Math.min(1000 * 2 ** (attempts - 1), 10_000);
}

function byPriorityThenTime(a: Entry, b: Entry): number {
  return (b.pod.spec?.priority ?? 0) - (a.pod.spec?.priority ?? 0) || a.since - b.since;
}
