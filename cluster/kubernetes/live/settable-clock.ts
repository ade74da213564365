import type { Clock } from 'course/kit';

/** A clock that is set from outside. It never goes backward, even if the real clock does. */
export class SettableClock implements Clock {
  #now: number;

  constructor(now: number) {
    this.#now = now;
  }

  now(): number {
    return this.#now;
  }

  set(now: number): void {
    this.#now = Math.max(this.#now, Math.floor(now));
  }
}
