import type { FlowDecision, FlowLimits, FlowRequest } from 'course/kit';

/** A baseline to compare `apiserver/flow-control` against: a single unbounded FIFO queue. */
export class FlowControl {
  readonly #queue: number[] = [];
  #freeSeats: number;

  constructor({ seats }: FlowLimits) {
    this.#freeSeats = seats;
  }

  arrive({ id }: FlowRequest): FlowDecision[] {
    this.#queue.push(id);
    return this.#dispatch();
  }

  finish(): FlowDecision[] {
    this.#freeSeats++;
    return this.#dispatch();
  }

  #dispatch(): FlowDecision[] {
    const started = this.#queue.splice(0, this.#freeSeats);
    this.#freeSeats -= started.length;
    return started.map((id) => ({ id, do: 'start' }));
  }
}
