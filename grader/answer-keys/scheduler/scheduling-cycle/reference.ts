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

/** Which plugin rejected a node, and why. */
export interface Refusal {
  readonly nodeName: string;
  readonly plugin: string;
  readonly status: Status;
}

/** A node's score: the sum of the weighted scores from all plugins. */
export interface NodeScore {
  readonly nodeName: string;
  readonly score: number;
}

export interface SchedulerOptions {
  /** In the order in which they run. */
  readonly plugins: readonly SchedulerPlugin[];
  readonly random: Random;
  /** Sends the binding. Throws ApiError if the apiserver rejects it, for example with 409 Conflict. */
  readonly bind: (pod: Pod, nodeName: string) => void;
  /** The scheduler handles only Pods that ask for this name. Defaults to `default-scheduler`. */
  readonly schedulerName?: string;
}

/** What happened to a Pod (identified by its keyOf key): either a node, or the failure for its PodScheduled condition. */
export type Outcome =
  | { readonly pod: string; readonly nodeName: string }
  | {
      readonly pod: string;
      readonly reason: 'Unschedulable' | 'SchedulerError';
      readonly message: string;
    };

/**
 * Runs the filter plugins on each node. Like `askFilter`, throws PluginError if a plugin fails.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/schedule_one.go, findNodesThatPassFilters.
 */
export function filterNodes(
  plugins: readonly SchedulerPlugin[],
  pod: Pod,
  nodeInfos: readonly NodeInfo[],
): { feasible: NodeInfo[]; refusals: Refusal[] } {
  const feasible: NodeInfo[] = [];
  const refusals: Refusal[] = [];
  for (const nodeInfo of nodeInfos) {
    const rejection = findRejection(plugins, pod, nodeInfo, nodeInfos);
    if (rejection) refusals.push(rejection);
    else feasible.push(nodeInfo);
  }
  return { feasible, refusals };
}

/** The first rejection is enough, because one plugin can't overrule another. */
function findRejection(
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
 * Returns the feasible nodes' scores, in the same order. Like `askScores`, throws PluginError if a plugin fails.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/runtime/framework.go, RunScorePlugins.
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

/** Returns the name of the highest-scoring node, breaking ties at random. */
export function pickNode(scores: readonly NodeScore[], random: Random): string {
  const highest = Math.max(...scores.map(({ score }) => score));
  const best = scores.filter(({ score }) => score === highest);
  return best[random.intn(best.length)]!.nodeName;
}

/**
 * The scheduler. It tracks nodes and Pods, schedules one Pod at a time, and binds one Pod at a time.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/schedule_one.go and eventhandlers.go.
 */
export class Scheduler {
  readonly #options: SchedulerOptions;
  readonly #queue: SchedulingQueue;
  readonly #nodes = new Map<string, Node>();
  /** Placed Pods by key, all with `spec.nodeName`. Includes both those the apiserver reported and those assumed. */
  readonly #pods = new Map<string, Pod>();
  /** Keys of the assumed Pods, in order. Each stays until the apiserver reports that Pod with a node. */
  readonly #assumed = new Set<string>();

  constructor(options: SchedulerOptions) {
    this.#options = options;
    this.#queue = new SchedulingQueue(options.plugins);
  }

  /** Scheduling cycle: takes the next Pod and finds a node for it. Returns undefined if no Pod is active. */
  scheduleOne(now: number): Outcome | undefined {
    const pod = this.#queue.pop(now)?.pod;
    if (!pod) return undefined;
    try {
      return this.#place(pod, now);
    } catch (error) {
      if (!(error instanceof PluginError)) throw error;
      // No plugin rejected the Pod, so there's no event to wait for.
      return this.#requeue(pod, 'SchedulerError', error.message, [], now);
    }
  }

  /** Binding cycle: binds the earliest assumed Pod. Returns undefined if every assumed Pod is already bound. */
  bindOne(now: number): Outcome | undefined {
    const pod = this.#nextToBind(now);
    if (!pod) return undefined;
    const nodeName = pod.spec!.nodeName!;
    try {
      this.#options.bind(pod, nodeName);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      this.#forget(pod);
      return this.#requeue(pod, 'SchedulerError', error.message, [], now);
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
      return this.#requeue(pod, 'Unschedulable', message, refusedBy, now);
    }
    const nodeName =
      feasible.length === 1
        ? keyOf(feasible[0]!.node)
        : pickNode(scoreNodes(plugins, pod, feasible, nodeInfos), random);
    this.#assume(pod, nodeName);
    return { pod: keyOf(pod), nodeName };
  }

  /** Every failure ends up here. The Pod waits in the queue for its next attempt. */
  #requeue(
    pod: Pod,
    reason: 'Unschedulable' | 'SchedulerError',
    message: string,
    refusedBy: readonly string[],
    now: number,
  ): Outcome {
    this.#queue.requeue(keyOf(pod), refusedBy, now);
    return { pod: keyOf(pod), reason, message };
  }

  // Provided, from here to the end of the file: the scheduler cache, the helpers that call plugins, and the queue.

  /** Every node, in the order it was added, along with its Pods. */
  nodeInfos(): NodeInfo[] {
    const pods = [...this.#pods.values()];
    return [...this.#nodes].map(([name, node]) => ({
      node,
      pods: pods.filter(({ spec }) => spec?.nodeName === name),
    }));
  }

  /** Puts a Pod on a node in the scheduler cache. The apiserver doesn't know about this yet. */
  #assume(pod: Pod, nodeName: string): void {
    const key = keyOf(pod);
    this.#pods.set(key, { ...pod, spec: { ...pod.spec!, nodeName } });
    this.#assumed.add(key);
  }

  /** Takes an assumed Pod off its node. That may help Pods that didn't fit, so the queue is notified. */
  #forget(pod: Pod): void {
    const key = keyOf(pod);
    this.#assumed.delete(key);
    if (this.#pods.delete(key)) this.#queue.move('AssignedPodDelete');
  }

  /** The earliest assumed Pod that isn't bound yet, with `spec.nodeName` set. */
  #nextToBind(now: number): Pod | undefined {
    const key = [...this.#assumed].find((each) => this.#queue.where(each, now) === 'in-flight');
    return key === undefined ? undefined : this.#pods.get(key);
  }

  /** Handles a new or updated node. */
  nodeChanged(node: Node): void {
    const name = keyOf(node);
    const event = this.#nodes.has(name) ? 'NodeUpdate' : 'NodeAdd';
    this.#nodes.set(name, node);
    this.#queue.move(event);
  }

  /** Handles a deleted node. */
  nodeDeleted(node: Node): void {
    if (this.#nodes.delete(keyOf(node))) this.#queue.move('NodeDelete');
  }

  /** Handles a new or updated Pod. If it has no node, it's queued. */
  podChanged(pod: Pod, now: number): void {
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') this.podDeleted(pod);
    else if (pod.spec?.nodeName) this.#podAssigned(pod);
    else this.#podWaits(pod, now);
  }

  /** Handles a Pod that was deleted, or that has finished and no longer takes up room. */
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
    // The apiserver may report an assumed Pod as it was before its binding.
    if (this.#pods.has(key)) return;
    if (pod.metadata?.deletionTimestamp) this.#queue.delete(key);
    else this.#queue.add(pod, now);
  }
}

/** Runs a plugin's filter on a node. A plugin with no `filter` accepts every node. Throws PluginError if it fails. */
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
 * Returns a plugin's scores for the feasible nodes, in order, from 0 to `maxNodeScore`. A plugin with no `score`
 * gives every node 0. Throws PluginError if a score is out of range.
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
 * Takes one status per node.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/types.go, FitError.Error.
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

/** A Pod popped from the queue for an attempt. `attempts` includes this one. */
export interface QueuedPod {
  readonly pod: Pod;
  readonly attempts: number;
}

/**
 * `active`: ready to be popped. `backoff`: failed and must wait a few seconds. `unschedulable`: waiting for an event that might help.
 * `in-flight`: popped but not yet bound.
 */
export type QueuePlace = 'active' | 'backoff' | 'unschedulable' | 'in-flight';

/** What the queue knows about a Pod. Its place is derived from this and the current time. */
interface Entry {
  pod: Pod;
  attempts: number;
  /** When it was added or requeued. */
  since: number;
  /** The names of the plugins that rejected it. Empty if it isn't waiting for an event. */
  refusedBy: readonly string[];
  /** The events that occurred during the attempt. Undefined unless the Pod is in flight. */
  seen?: SchedulingEvent[] | undefined;
}

/**
 * The Pods waiting for a node. All times are in milliseconds and never go backward.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/backend/queue/scheduling_queue.go, PriorityQueue.
 */
export class SchedulingQueue {
  readonly #entries = new Map<string, Entry>();
  readonly #plugins: readonly SchedulerPlugin[];

  constructor(plugins: readonly SchedulerPlugin[]) {
    this.#plugins = plugins;
  }

  /** Adds a Pod that has no node. If its key is already queued, this newer version replaces the old one. */
  add(pod: Pod, now: number): void {
    const known = this.#entries.get(keyOf(pod));
    if (known) known.pod = pod;
    else this.#entries.set(keyOf(pod), { pod, attempts: 0, since: now, refusedBy: [] });
  }

  /** Takes the highest-priority active Pod, or the longest-waiting one in a tie. It's in flight until `requeue` or `delete`. */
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
   * After a failed attempt, makes the Pod wait for its back-off and for an event that might help. `refusedBy` names
   * the plugins that rejected it. If that's empty, the Pod waits only for its back-off.
   */
  requeue(key: string, refusedBy: readonly string[], now: number): void {
    const entry = this.#entries.get(key);
    if (!entry?.seen) return;
    // The attempt missed any events that occurred while it ran. Without this line, nothing would wake the Pod.
    const isHelped = entry.seen.some((event) => this.#helps(event, refusedBy));
    entry.refusedBy = isHelped ? [] : refusedBy;
    entry.since = now;
    entry.seen = undefined;
  }

  /** Handles a cluster event. Any Pods that it might help stop waiting for one. */
  move(event: SchedulingEvent): void {
    for (const entry of this.#entries.values()) {
      if (entry.seen) entry.seen.push(event);
      else if (this.#helps(event, entry.refusedBy)) entry.refusedBy = [];
    }
  }

  /** Removes a Pod from the queue, wherever it is. */
  delete(key: string): void {
    this.#entries.delete(key);
  }

  /** Where a Pod is at the given time. Undefined if it isn't in the queue. */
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

/** After this long, a Pod is retried even without an event. */
const maxAsideMs = 5 * 60 * 1000;

function placeOf({ seen, since, refusedBy, attempts }: Entry, now: number): QueuePlace {
  if (seen) return 'in-flight';
  const waited = now - since;
  if (refusedBy.length > 0 && waited <= maxAsideMs) return 'unschedulable';
  return waited < backoffMs(attempts) ? 'backoff' : 'active';
}

/** How long a Pod waits after a given number of attempts: 1, 2, 4, 8 and then 10 seconds. */
export function backoffMs(attempts: number): number {
  return attempts === 0 ? 0 : Math.min(1000 * 2 ** (attempts - 1), 10_000);
}

function byPriorityThenTime(a: Entry, b: Entry): number {
  return (b.pod.spec?.priority ?? 0) - (a.pod.spec?.priority ?? 0) || a.since - b.since;
}
