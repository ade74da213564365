import {
  ApiError,
  type Controller,
  type Node,
  type Stored,
  type Taint,
  type Toleration,
} from 'course/kit';
import type { NodeLifecycleParts, TaintEvictionParts } from '#exercise/controllers/node-lifecycle';
import { attachCalls, attachTrace, FakeCluster, type Worker } from '#suite';
import { createMonitor, type Monitor, withoutHandlers } from './create-monitor.ts';
import { describeNodes } from './describe-nodes.ts';
import { formatTaints, lease, type NodeOptions, node, pod, timeAt, tolerates } from './objects.ts';

interface Controllers {
  readonly NodeLifecycleController: new (parts: NodeLifecycleParts) => Monitor;
  readonly TaintEvictionController: new (parts: TaintEvictionParts) => Controller;
}

/** The node lifecycle controller methods that a test uses. */
export type ControllerUsage = 'all' | 'only monitor';

/** A 500 response from the API server. */
export const serverError = new ApiError({ code: 500, reason: 'InternalError', message: 'broken' });

/**
 * A simulated cluster with the node lifecycle and taint eviction controllers, starting at second 0.
 * The test stands in for the kubelets. Controllers are created lazily, because their event handlers
 * cost a round trip per event.
 */
export class World {
  readonly cluster = new FakeCluster();
  readonly #controllers: Controllers;
  readonly #usage: ControllerUsage;
  readonly #heartbeats = new Map<string, number>();
  #lifecycle: (Worker & { readonly controller: Monitor }) | undefined;
  #eviction: Worker | undefined;
  /** Each call to `monitor` and the resulting node states, shown if the test fails. */
  readonly #log: string[] = [];

  /** With `only monitor`, nodes are never enqueued for `sync`. */
  constructor(controllers: Controllers, usage: ControllerUsage = 'all') {
    this.#usage = usage;
    this.#controllers = controllers;
  }

  /** The node lifecycle controller and its queue. */
  get lifecycle(): Worker & { readonly controller: Monitor } {
    if (this.#lifecycle) return this.#lifecycle;
    const { client, clock } = this.cluster;
    const [nodes, pods] = [this.cluster.informer('nodes'), this.cluster.informer('pods')];
    const [leases, queue] = [this.cluster.informer('leases'), this.cluster.queue()];
    const nodeInformer = this.#usage === 'all' ? nodes : withoutHandlers(nodes);
    const parts = { client, clock, nodes: nodeInformer, leases, pods, queue };
    this.#lifecycle = {
      controller: createMonitor(this.#controllers.NodeLifecycleController, parts),
      queue,
    };
    return this.#lifecycle;
  }

  /** The taint eviction controller and its queue. */
  get eviction(): Worker {
    if (this.#eviction) return this.#eviction;
    const { client, clock } = this.cluster;
    const [nodes, pods] = [this.cluster.informer('nodes'), this.cluster.informer('pods')];
    const queue = this.cluster.queue();
    const parts = { client, clock, nodes, pods, queue, tolerates };
    this.#eviction = { controller: new this.#controllers.TaintEvictionController(parts), queue };
    return this.#eviction;
  }

  /** Adds nodes that all have the same options. */
  addNodes(options: NodeOptions, ...names: string[]): void {
    for (const name of names) {
      const { metadata, ...rest } = node(name, options);
      const labels = { ...metadata?.labels, 'kubernetes.io/hostname': `host-of-${name}` };
      this.cluster.server.place('nodes', {
        ...rest,
        metadata: { name, labels },
      });
    }
  }

  /**
   * Posts each node's status as its kubelet would, with a new heartbeat time from the node's own
   * clock.
   */
  postStatus(ready: string, ...names: string[]): void {
    for (const name of names) {
      const heartbeat = (this.#heartbeats.get(name) ?? 0) + 1;
      this.#heartbeats.set(name, heartbeat);
      const { status } = node(name, { ready, heartbeat });
      this.cluster.server.updateStatus('nodes', { metadata: { name }, ...(status && { status }) });
    }
  }

  /** Renews each node's Lease as its kubelet would. */
  renewLeases(seconds: number, ...names: string[]): void {
    const { server } = this.cluster;
    const existing = new Set(server.list('leases').items.map(({ metadata }) => metadata.name));
    for (const name of names) {
      if (existing.has(name)) server.update('leases', lease(name, seconds));
      else server.create('leases', lease(name, seconds));
    }
  }

  /** Adds a running, ready Pod. */
  addPod(name: string, nodeName: string, tolerations?: Toleration[]): void {
    const conditions = [
      { type: 'PodScheduled', status: 'True' },
      { type: 'Ready', status: 'True' },
    ];
    const status = { phase: 'Running', conditions };
    this.cluster.server.place('pods', { ...pod(name, nodeName, tolerations), status });
  }

  /** Advances the clock to `seconds`, delivers pending watch events and calls `monitor`. */
  monitor(seconds = this.#seconds): void {
    this.advanceTo(seconds);
    const { controller } = this.lifecycle;
    this.cluster.deliver();
    attachLog(() => [...this.#log, `monitor() at ${this.#seconds} s`]);
    controller.monitor();
    this.cluster.deliver();
    const after = [...describeNodes(this.cluster.server.list('nodes').items), this.#describePods()];
    this.#log.push(
      [`monitor() at ${this.#seconds} s, and afterward:`, ...after.filter(Boolean)].join('\n  '),
    );
    attachLog(() => this.#log);
  }

  #describePods(): string {
    const pods = this.pods();
    return pods.length > 0 ? `Pods: ${pods.join(', ')}` : '';
  }

  /**
   * Delivers pending watch events and syncs one node, without calling `monitor` or syncing Pods.
   */
  syncNode(name: string): void {
    const { controller } = this.lifecycle;
    this.cluster.deliver();
    controller.sync(name);
    this.cluster.deliver();
  }

  /** Advances the clock to `seconds`, delivers pending watch events and syncs one Pod. */
  syncPod(name: string, seconds = this.#seconds): unknown {
    this.advanceTo(seconds);
    const { controller } = this.eviction;
    this.cluster.deliver();
    const result = controller.sync(`default/${name}`);
    this.cluster.deliver();
    return result;
  }

  /** Advances the clock to a number of seconds after the start. */
  advanceTo(seconds: number): void {
    this.cluster.clock.advance(timeAt(seconds) - this.cluster.clock.now());
  }

  get #seconds(): number {
    return (this.cluster.clock.now() - timeAt(0)) / 1000;
  }

  node(name: string): Stored<Node> {
    return this.cluster.server.get('nodes', '', name);
  }

  ready(name: string): string | undefined {
    return this.node(name).status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  }

  /** Returns a node's taints as short strings. */
  taints(name: string): string[] {
    return formatTaints(this.node(name).spec?.taints);
  }

  /** Returns those of the named nodes that have a NoExecute taint. */
  tainted(...names: string[]): string[] {
    return names.filter((name) => this.taints(name).some((text) => text.endsWith(':NoExecute')));
  }

  /** Replaces a node's taints, as another client would. */
  setTaints(name: string, ...taints: Taint[]): void {
    const { metadata, spec } = this.node(name);
    this.cluster.server.update('nodes', { metadata, spec: { ...spec, taints } });
  }

  /** Returns the sorted names of the Pods that aren't being deleted. */
  pods(): string[] {
    const { items } = this.cluster.server.list('pods');
    return items
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .map(({ metadata }) => metadata.name)
      .sort();
  }

  /** Returns the status of a Pod's Ready condition. */
  podReady(name: string): string | undefined {
    const { status } = this.cluster.server.get('pods', 'default', name);
    return status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  }

  /** Delivers pending watch events, then empties the Pod queue and returns its keys, sorted. */
  drainPodQueue(): string[] {
    const { queue } = this.eviction;
    this.cluster.deliver();
    const keys: string[] = [];
    for (let key = queue.get(); key !== undefined; key = queue.get()) {
      queue.done(key);
      keys.push(key);
    }
    return keys.sort();
  }
}

/** Makes a failure and its trace show this log instead of the raw calls. */
function attachLog(getEntries: () => readonly string[]): void {
  attachCalls(getEntries);
  attachTrace(() => getEntries().flatMap((text) => text.split('\n')));
}

/** Runs `action` and returns the error that it throws, or undefined. */
export function catchError(action: () => unknown): ApiError | undefined {
  try {
    action();
  } catch (error) {
    return error as ApiError;
  }
  return undefined;
}
