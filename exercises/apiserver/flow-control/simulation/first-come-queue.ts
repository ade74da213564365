import type { FlowDecision, FlowRequest } from 'course/kit';

/** Behaves like an apiserver without flow control: all requests share one FIFO queue. */
export class FirstComeQueue {
  readonly #capacity: number;
  readonly #waiting: number[] = [];
  #freeSeats: number;

  constructor(seats: number, capacity: number) {
    this.#freeSeats = seats;
    this.#capacity = capacity;
  }

  arrive({ id }: FlowRequest, _now: number): FlowDecision[] {
    if (this.#waiting.length === this.#capacity)
      return [{ id, do: 'refuse', code: 429, headers: { 'Retry-After': '1' } }];
    this.#waiting.push(id);
    return this.#startNext();
  }

  finish(_id: number, _now: number): FlowDecision[] {
    this.#freeSeats++;
    return this.#startNext();
  }

  #startNext(): FlowDecision[] {
    if (this.#freeSeats === 0 || this.#waiting.length === 0) return [];
    this.#freeSeats--;
    return [{ id: this.#waiting.shift()!, do: 'start' }];
  }
}
