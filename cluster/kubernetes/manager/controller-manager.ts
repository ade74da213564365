import {
  ApiError,
  type ApiResource,
  type Client,
  type Clock,
  type EventRecorder,
  type Informer,
  type ResourceName,
  type WorkQueue,
} from 'course/kit';
import { isWebhookPending, pendingRetryMs } from '../apiserver/admission/external-calls.ts';
import type {
  Component,
  ComponentDefinition,
  ControllerDefinition,
  RunningController,
} from '../component.ts';
import { allow, userSubject } from '../components/roles.ts';
import type { Metrics } from '../node/metrics/metrics-server.ts';
import type { ClusterParts } from '../parts.ts';
import type { MeasureQueue } from '../prometheus/queue-metrics.ts';
import type { Caches } from './caches.ts';
import { Discovery } from './discovery.ts';

/** The exercise that provides the informers and work queues for all controllers. */
const managerPart = 'controllers/informer-workqueue';

/**
 * The component that hosts the controllers. It fills their shared caches and writes nothing itself.
 */
export const controllerManager: ComponentDefinition = {
  name: 'controllers',
  parts: [managerPart],
  role: {
    name: 'system:kube-controller-manager',
    to: userSubject('system:kube-controller-manager'),
    rules: [allow(['list', 'watch'], '*', '*')],
  },
};

/** More than any correct controller processes in one turn. */
const maxKeysPerTurn = 200;
// A failed key's delay doubles each time. Upstream: client-go, DefaultTypedControllerRateLimiter.
const firstRetryMs = 5;
const maxRetryMs = 1_000_000;

/** The controller manager's dependencies. */
export interface ManagerContext {
  readonly parts: ClusterParts;
  readonly controllers: readonly ControllerDefinition[];
  /** Returns an API client with the named controller's identity. */
  readonly clientOf: (controller: string) => Client;
  readonly eventsOf: (controller: string) => EventRecorder;
  /** Shared by all controllers. */
  readonly caches: Caches;
  readonly clock: Clock;
  readonly metrics: Metrics;
  readonly measureQueue?: MeasureQueue | undefined;
  /** Returns the custom resources that currently exist. */
  readonly discover: () => readonly ApiResource[];
}

/**
 * Starts kube-controller-manager. Returns components whose `turn` methods the cluster calls
 * repeatedly, in order: the first polls the shared caches, and each of the others runs one
 * controller.
 */
export function startControllers(context: ManagerContext): Component[] {
  const { caches, controllers, discover } = context;
  const discovery = new Discovery(discover, caches);
  // Caches are polled in the order they're opened, so a handler for a Pod can already look up its
  // node.
  for (const resource of ['nodes', 'leases', 'pods'] as const) caches.of(resource);
  return [
    {
      name: controllerManager.name,
      turn() {
        discovery.poll();
        caches.poll();
      },
    },
    ...controllers.map((definition) => new ControllerRunner(definition, context, discovery)),
  ];
}

/** Runs one controller: drains its work queue and runs its periodic task when it's due. */
export class ControllerRunner implements Component {
  readonly name: string;
  readonly #part: ClusterParts[typeof managerPart];
  readonly #clock: Clock;
  readonly #queue: WorkQueue;
  readonly #informers: Pick<Informer, 'hasSynced'>[] = [];
  readonly #running: RunningController;
  #lastPeriodicRunAt = Number.NEGATIVE_INFINITY;
  /** The keys whose last sync failed: how often in a row, and when they're retried at the latest. */
  readonly #backOffs = new Map<string, { readonly failures: number; readonly retryAt: number }>();

  constructor(definition: ControllerDefinition, context: ManagerContext, discovery: Discovery) {
    const { name, queueName, start } = definition;
    const { parts, clientOf, eventsOf, caches, clock, metrics, measureQueue } = context;
    const part = parts[managerPart];
    this.name = name;
    this.#part = part;
    this.#clock = clock;
    const queue = new part.RateLimitingQueue(clock);
    this.#queue = queueName && measureQueue ? measureQueue(queueName, queue) : queue;
    const resources: ResourceName[] = [];
    this.#running = start({
      parts,
      clock,
      metrics,
      discovery,
      queue: this.#queue,
      client: clientOf(name),
      events: eventsOf(name),
      informer: <R extends ResourceName>(resource: R) => {
        const informer = caches.of(resource);
        // These go back to the informer's own file, where its methods wouldn't be bound.
        this.#informers.push({ hasSynced: () => informer.hasSynced() });
        resources.push(resource);
        return informer;
      },
      catchUp: () => caches.catchUp(resources),
      expectations: () => new part.ControllerExpectations(clock),
    });
  }

  /**
   * A controller that has no queries of its own takes a key, and returns how many milliseconds of
   * its back-off are left.
   */
  handleQuery(query: unknown): unknown {
    if (this.#running.handleQuery) return this.#running.handleQuery(query);
    return Math.max(0, (this.#backOffs.get(String(query))?.retryAt ?? 0) - this.#clock.now());
  }

  /**
   * If the controller threw, rethrows the first error after all keys have been processed. API
   * errors don't count.
   */
  turn(): void {
    const errors = this.#processQueue();
    this.#runPeriodicTask();
    if (errors.length > 0) throw errors[0];
  }

  #processQueue(): unknown[] {
    const { controller } = this.#running;
    if (!controller) return [];
    const errors: unknown[] = [];
    for (let processed = 0; processed < maxKeysPerTurn; processed++) {
      const result = this.#part.processNextWorkItem(this.#queue, controller, this.#informers);
      if (!result) break;
      const { key, error } = result;
      this.#recordResult(key, error);
      if (!(error instanceof ApiError)) {
        if (error) errors.push(error);
      } else if (isWebhookPending(error.message)) {
        // A long back-off would outlast the webhook's cached response, every time.
        this.#queue.addAfter(key, pendingRetryMs);
      }
    }
    return errors;
  }

  /** Keeps its own count, because the queue may be the learner's and doesn't expose its delays. */
  #recordResult(key: string, error: unknown): void {
    if (!error) return void this.#backOffs.delete(key);
    const failures = this.#backOffs.get(key)?.failures ?? 0;
    const isPending = error instanceof ApiError && isWebhookPending(error.message);
    const delayMs = isPending ? 0 : Math.min(firstRetryMs * 2 ** failures, maxRetryMs);
    this.#backOffs.set(key, { failures: failures + 1, retryAt: this.#clock.now() + delayMs });
  }

  #runPeriodicTask(): void {
    const { periodic } = this.#running;
    if (!periodic || this.#clock.now() - this.#lastPeriodicRunAt < periodic.everyMs) return;
    this.#lastPeriodicRunAt = this.#clock.now();
    periodic.run();
  }
}
