import type { Clock } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#small-cluster';

type Order<Do extends MachineCommand['do']> = Extract<MachineCommand, { do: Do }>;

/**
 * A machine that runs no processes. It completes pending commands the next time it's polled for
 * events.
 */
export class FakeMachine {
  readonly images = new Set(['web']);
  readonly orders: MachineCommand[] = [];
  /** What containers say to probes; '' is a success. */
  probeFailure = '';
  /** While it is true, nothing that was ordered is done. */
  isStalled = false;
  /** What each container uses. While it is 0, nobody measures anything. */
  memoryBytes = 0;
  readonly #clock: Clock;
  readonly #running = new Set<string>();
  #waiting: MachineCommand[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  carryOut(orders: readonly MachineCommand[]): void {
    this.orders.push(...orders);
    this.#waiting.push(...orders);
  }

  takeEvents(): MachineEvent[] {
    if (this.isStalled) return [];
    const orders = this.#waiting;
    this.#waiting = [];
    return orders.flatMap((order) => this.#carryOut(order));
  }

  /** The ids of the containers that run. */
  get running(): string[] {
    return [...this.#running];
  }

  /** The orders of one kind that were given so far. */
  ordered<Do extends MachineCommand['do']>(what: Do): Order<Do>[] {
    return this.orders.filter((order): order is Order<Do> => order.do === what);
  }

  /** A container ends by itself. */
  end(id: string, exitCode: number): MachineEvent {
    this.#running.delete(id);
    const reason = exitCode === 0 ? 'Completed' : 'Error';
    return { news: 'ended', id, at: this.#clock.now(), exitCode, reason };
  }

  crash(id: string): MachineEvent {
    return this.end(id, 1);
  }

  #carryOut(order: MachineCommand): MachineEvent[] {
    const at = this.#clock.now();
    if (order.do === 'start-container') {
      const { id, container } = order;
      const message = `available images: ${[...this.images].join(', ')}`;
      if (!this.images.has(container.image ?? '')) return [{ news: 'no-image', id, at, message }];
      this.#running.add(id);
      return [{ news: 'started', id, at }];
    }
    if (order.do === 'stop-container' && this.#running.delete(order.id))
      return [{ news: 'ended', id: order.id, at, exitCode: 143, reason: 'Error' }];
    if (order.do !== 'probe') return [];
    const { question } = order;
    const result = this.probeFailure ? 'failure' : 'success';
    return [{ news: 'answered', question, result, message: this.probeFailure }];
  }
}
