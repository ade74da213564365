import { type Clock, deepEqual, type RequestAttributes } from 'course/kit';
import type { FlowSchema, PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { onAnyChange } from '#kubernetes-logic';
import type { Caches } from '../../manager/caches.ts';
import type { Registry } from '../../prometheus/registry.ts';
import {
  type CheckedDecision,
  CheckedFlowControl,
  type FlowControlPart,
} from './checked-flow-control.ts';
import { FlowConfig, type Placement } from './flow-config.ts';
import { getFlowLabels, registerFlowMetrics } from './flow-metrics.ts';

/** Tracks a request from arrival to completion. */
export interface Ticket {
  readonly id: number;
  readonly request: RequestAttributes;
  readonly arrivedAt: number;
  /**
   * Called once, when the request starts or, with `retryAfter`, is rejected. It must not call the
   * dispatcher.
   */
  readonly onDecision: (ticket: Ticket, retryAfter?: string) => void;
  placement: Placement;
}

export interface DispatcherOptions {
  readonly part: FlowControlPart;
  readonly caches: Caches;
  readonly clock: Clock;
  readonly registry: Registry;
  /** Called when the exercise's FlowControl throws or returns an invalid decision. */
  readonly onError: (error: unknown) => void;
}

/**
 * Implements API Priority and Fairness. `enter` classifies a request by the stored FlowSchemas and
 * priority levels (its `placement`). The FlowControl class from the exercise, which may be the
 * learner's code, then decides whether it starts, waits or is rejected. `leave` frees its slot,
 * which may start waiting requests.
 */
export class Dispatcher {
  readonly #options: DispatcherOptions;
  readonly #metrics: ReturnType<typeof registerFlowMetrics>;
  /** In arrival order. */
  readonly #waiting = new Map<number, Ticket>();
  #config = new FlowConfig([], []);
  #isStale = true;
  #control: CheckedFlowControl | undefined;
  #lastId = 0;

  constructor(options: DispatcherOptions) {
    this.#options = options;
    this.#metrics = registerFlowMetrics(options.registry, () => this.#config);
    const markStale = () => {
      this.#isStale = true;
    };
    for (const resource of ['flowschemas', 'prioritylevelconfigurations'] as const)
      onAnyChange(options.caches.of(resource), markStale);
  }

  /** The requests that are waiting for a seat, in arrival order. */
  get waiting(): Ticket[] {
    return [...this.#waiting.values()];
  }

  enter(request: RequestAttributes, onDecision: Ticket['onDecision']): void {
    if (this.#isStale) this.#reconfigure();
    const id = ++this.#lastId;
    const arrivedAt = this.#options.clock.now();
    this.#arrive({ id, request, arrivedAt, onDecision, placement: this.#config.classify(request) });
  }

  /** Reports that a running request has finished. */
  leave({ id, placement }: Ticket): void {
    this.#metrics.executing.add(getFlowLabels(placement), -1);
    if (!placement.isExempt) this.#callControl((control, now) => control.finish(id, now));
  }

  #arrive(ticket: Ticket): void {
    const { id, placement } = ticket;
    const { level, flow, isExempt } = placement;
    this.#waiting.set(id, ticket);
    this.#metrics.inQueue.add(getFlowLabels(placement));
    if (isExempt) this.#applyDecision({ id });
    else this.#callControl((control, now) => control.arrive({ id, level, flow }, now));
  }

  /**
   * Calls the FlowControl and applies its decisions. If it fails, all waiting requests start and a
   * new instance takes over.
   */
  #callControl(call: (control: CheckedFlowControl, now: number) => CheckedDecision[]): void {
    const { part, clock, onError } = this.#options;
    let decisions: CheckedDecision[];
    try {
      this.#control ??= new CheckedFlowControl(part, this.#config.limits);
      decisions = call(this.#control, clock.now());
    } catch (error) {
      onError(error);
      this.#control = undefined;
      decisions = [...this.#waiting.keys()].map((id) => ({ id }));
    }
    for (const decision of decisions) this.#applyDecision(decision);
  }

  #applyDecision({ id, retryAfter }: CheckedDecision): void {
    const ticket = this.#waiting.get(id)!;
    this.#waiting.delete(id);
    const { inQueue, wait, dispatched, executing, rejected } = this.#metrics;
    const labels = getFlowLabels(ticket.placement);
    const seconds = (this.#options.clock.now() - ticket.arrivedAt) / 1000;
    inQueue.add(labels, -1);
    if (!ticket.placement.isExempt)
      wait.observe({ ...labels, execute: String(!retryAfter) }, seconds);
    if (retryAfter) {
      const level = this.#config.limits.levels.find(({ name }) => name === labels.priority_level);
      rejected.add({ ...labels, reason: level?.maxWaiting ? 'queue-full' : 'concurrency-limit' });
    } else {
      for (const metric of [dispatched, executing]) metric.add(labels);
    }
    ticket.onDecision(ticket, retryAfter);
  }

  /**
   * Reloads the configuration. A FlowControl's limits are fixed, so if they changed, waiting
   * requests are resubmitted to a new instance.
   */
  #reconfigure(): void {
    const { caches } = this.#options;
    const oldLimits = this.#config.limits;
    this.#isStale = false;
    this.#config = new FlowConfig(
      caches.of('flowschemas').list() as FlowSchema[],
      caches.of('prioritylevelconfigurations').list() as PriorityLevelConfiguration[],
    );
    if (deepEqual(oldLimits, this.#config.limits)) return;
    this.#control = undefined;
    const { waiting } = this;
    this.#waiting.clear();
    for (const ticket of waiting) {
      this.#metrics.inQueue.add(getFlowLabels(ticket.placement), -1);
      ticket.placement = this.#config.classify(ticket.request);
      this.#arrive(ticket);
    }
  }
}
